#!/bin/sh
# images.sh CRANE_IMAGE FROM TO ACT ...: works in its own folder, with the host's crane if CRANE_IMAGE is empty. FROM and TO are registries, or
# a path for the bundle. Reads `logins` with Docker's config.json in one line, and then NAME DIGEST of what the bundle has.
#   due [NAME...]                   prints NAME DIGEST of what TO lacks
#   copy|pack|unpack NAME DIGEST    from one registry to the other, into image.tar, out of it
set -efu
image=$1 from=${2#*://} to=${3#*://}
case " $2 $3" in *' http://'*) insecure=true ;; *) insecure=false ;; esac
shift 3
cd "${0%/*}"
trap 'rm -rf config.json layout' EXIT
trap 'exit 1' HUP INT TERM PIPE
read -r _ logins
printf '%s\n' "$logins" >config.json
cat >bundled

# Whom the host trusts, and its Docker.
for place in /etc/ssl/certs/ca-certificates.crt "/etc/docker/certs.d/${from%%/*}" "/etc/docker/certs.d/${to%%/*}"; do
  [ ! -e "$place" ] || find -L "$place" -maxdepth 1 -name '*.crt' -exec awk 1 {} +
done >trusted.pem

# Taken out of its image once: a container for each question costs more than the question. The second place is that of its makers' image.
if [ -n "$image" ] && [ ! -e crane ]; then
  container=$(docker create "$image")
  docker cp "$container:/usr/local/bin/crane" . 2>/dev/null || docker cp "$container:/ko-app/crane" .
  docker rm "$container" >/dev/null
fi
crane() { env DOCKER_CONFIG=. "SSL_CERT_FILE=${SSL_CERT_FILE:-trusted.pem}" "${image:+./}crane" "--insecure=$insecure" "$@"; }
fail() { echo "$*" >&2 && exit 1; }

repositories() {
  case $from in
    /*) sed 's/[:@].*//' bundled | sort -u ;;
    *)
      crane catalog "${from%%/*}" >catalog
      sed -n "s|^|${from%%/*}/|; s|^$from/||p" catalog
      ;;
  esac
}

# names NAME: itself, or all that a repository has.
names() {
  case $1 in *:*) echo "$1" && return ;; esac
  case $from in
    /*) grep -o "^$1[:@][^ ]*" bundled || fail "$from has no $1" ;;
    *)
      crane ls "$from/$1" >tags
      sed "s|^|$1:|" tags
      ;;
  esac
}

# digest PLACE NAME: nothing if it is not there.
digest() {
  case $1 in
    /*) awk -v name="$2" '$1 == name { print $2 }' bundled ;;
    *) crane digest "$1/$2" 2>error || grep -qE '_UNKNOWN|NOT_FOUND|404 Not Found' error || fail "$(cat error)" ;;
  esac
}

due() {
  asked=$*
  [ -n "$asked" ] || asked=$(repositories)
  [ -n "$asked" ] || fail "$from has no images"
  for name in $asked; do names "$name"; done >names
  for name in $(sort -u names); do
    wanted=$(digest "$from" "$name")
    [ -n "$wanted" ] || fail "$from has no $name"
    there=$(digest "$to" "$name")
    [ "$there" = "$wanted" ] || echo "$name $wanted"
  done
}

copy() { crane copy "$from/${1%%[:@]*}@$2" "$to/$1"; }

# An OCI layout keeps digests and all platforms. With manifest.json `docker load` reads it too, for this host's platform.
pack() {
  source=$from/${1%%[:@]*}@$2
  crane pull --format oci "$source" layout
  if crane manifest --platform "linux/$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')" "$source" >manifest 2>error; then
    echo "[{\"Config\":$(blobs '"config":{[^}]*'),\"Layers\":[$(blobs '"layers":[^]]*')]}]" >layout/manifest.json
  else
    grep -q 'no child with platform' error || fail "$(cat error)"
  fi
  tar -cf image.tar -C layout .
  echo "$2" >image.digest
}
blobs() { tr -d ' \t\r\n' <manifest | grep -o "$1" | grep -o '"digest":"[^"]*"' | sed 's|"digest":"|"blobs/|; s|:|/|' | tr '\n' , | sed 's/,$//'; }

unpack() {
  mkdir layout
  tar -xf image.tar -C layout
  grep -qF "$2" layout/index.json || fail "the bundle's archive of $1 is not $2"
  crane push layout "$to/$1"
}

"$@"
