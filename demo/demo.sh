#!/usr/bin/env bash
# Boots three lab hosts on this machine, installs etcd on them, and verifies that a second run changes nothing.
# Requires Debian 12, root, git and npm. It is safe to run repeatedly.
set -euo pipefail
cd "$(dirname "$0")/.."
kplay=bin/kplay
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

step() { printf '\n\033[1m── %s\033[0m\n' "$*"; }
shown() { printf '\033[2m$ %s\033[0m\n' "$*"; "$@"; }
on() { $kplay lab ssh "$@"; }
fail() { printf 'demo: %s\n' "$*" >&2; exit 1; }
ms() { date +%s%3N; }

# What a second run must not change: the container, its process and start time, and the files' modification times.
# shellcheck disable=SC2016
inspect='docker inspect --format "container {{slice .Id 0 12}}  pid {{.State.Pid}}  started {{slice .State.StartedAt 0 19}}" etcd
stat -c "%n  written %y" /var/etcd/data /var/etcd/data/member'
fingerprints() { for host in h1 h2 h3; do on $host "$inspect" | sed "s/^/$host  /"; done; }

step 'Install prerequisites and boot the lab (a few minutes the first time)'
bash test/setup/prepare.sh lab
shown $kplay lab up 3 --docker
shown $kplay lab images

# After an upgrade the hosts run a newer version than the inventory specifies, and etcd cannot be downgraded.
version=$(on h1 'docker inspect --format "{{.Config.Image}}" etcd 2>/dev/null || :')
line=(run --limit=etcds -i inventories/lab k8s.yaml --tags etcd)
[ -z "$version" ] || line+=(-e "etcd_version=${version##*:}")

step 'Install etcd with playbooks/k8s.yaml'
began=$(ms)
shown $kplay "${line[@]}"
printf 'Finished in %d ms\n' $(($(ms) - began))

step 'Check the etcd cluster'
shown $kplay lab ssh h1 'docker exec etcd etcdctl member list -w table'
shown $kplay lab ssh h1 'docker exec etcd etcdctl endpoint health --cluster'
clusters=$(for host in h1 h2 h3; do on $host 'docker exec etcd etcdctl endpoint status -w json' | grep -o '"cluster_id":[0-9]*'; done | sort | uniq -c)
printf 'members by cluster:\n%s\n' "$clusters"
[ "$(wc -l <<<"$clusters")" = 1 ] || fail 'the members belong to different clusters'
for host in h1 h2 h3; do
  on $host "docker exec etcd etcdctl put demo/$host 'written through $host'" >/dev/null
  for reader in h1 h2 h3; do
    read=$(on $reader "docker exec etcd etcdctl get --print-value-only demo/$host")
    [ "$read" = "written through $host" ] || fail "$reader reads '$read'"
  done
  echo "$read, and read through h1, h2 and h3"
done

step 'Run it again: nothing should change'
fingerprints >"$scratch/before"
began=$(ms)
shown $kplay "${line[@]}" | tee "$scratch/out"
took=$(($(ms) - began))
fingerprints >"$scratch/after"
cat "$scratch/after"
diff "$scratch/before" "$scratch/after" || fail 'the second run changed the hosts'
# The recap has one line per host: `10.89.0.11 : ok=9 changed=0 …`.
still=$(grep -Ec ': +ok=[1-9][0-9]* +changed=0 +unreachable=0 +failed=0' "$scratch/out") || true
[ "$still" = 3 ] || fail "expected three hosts with tasks and without changes, found $still"
printf '\nThe second run checked every task on three hosts in %d ms and changed no container, process or file.\n' "$took"

step 'What to try next'
cat <<'END'
  bin/kplay run upgrade.yaml --limit etcds -e etcd_version=3.5.16 --check --diff   # preview an upgrade
  bin/kplay run upgrade.yaml --limit etcds -e etcd_version=3.5.16                  # upgrade followers, then the leader, with health checks
  bin/kplay lab ssh h2 docker stop etcd                                            # a guard now refuses the upgrade
  bin/kplay run etcd-backup.yaml                                                   # save a verified snapshot in backups/ next to the inventory
  npm run demo:cluster                                                             # install Kubernetes on six hosts
  docs/reference/runbooks.md                                                       # all runbooks

  bin/kplay lab down                                                               # remove the lab
END
