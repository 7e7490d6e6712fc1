#!/bin/sh
# used.sh REGISTRY: the images that this host uses, a line each: `runs IMAGE` by the name that it was asked for, `keeps IMAGE` for its digests and for
# what the registry itself runs. REGISTRY is where unpacked images came from. An engine that does not answer is a failure.
set -e
# sudo's PATH lacks it on RHEL.
PATH=/usr/local/bin:$PATH
if command -v docker >/dev/null; then
  containers=$(docker ps --all --quiet)
  for id in $containers; do
    if ! seen=$(docker inspect --format '{{.Name}} {{.Config.Image}} {{.Image}}' "$id"); then
      left=$(docker ps --all --quiet --filter "id=$id")
      [ -z "$left" ] || exit 1
      continue
    fi
    echo "$seen" | awk '{ print ($1 ~ "^/(kplay|redis|haproxy|keepalived|mirror-.*)-registry" ? "keeps" : "runs"), $2 }'
    docker image inspect --format '{{range .RepoDigests}}keeps {{println .}}{{end}}' "${seen##* }"
  done
fi
if [ -S /run/containerd/containerd.sock ]; then
  containers=$(ctr --namespace k8s.io containers ls)
  echo "$containers" | awk 'NR > 1 { print "keeps", $2 }'
fi
for root in /opt/kplay*/*:*; do
  [ ! -d "$root" ] || echo "keeps $1/root/${root##*/}"
done
[ ! -e /etc/kubernetes/kubelet.conf ] || echo 'has a cluster'
