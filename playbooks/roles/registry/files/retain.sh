#!/bin/sh
# retain.sh look|delete SOCKET: the images of a registry that are neither new nor used, a line each; `delete` deletes them as well. Reads
#   keep PATTERN COUNT             repositories keep so many of their newest images, by the first pattern that fits
#   used IMAGE                     stays, whichever registry its name begins with
#   manifest REPOSITORY DIGEST     all that there are, with a tag or without
# A request that fails ends it, so none is made inside a pipeline.
set -efu
export LC_ALL=C
act=$1 socket=$2
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cd "$work"
cat >told

docker=application/vnd.docker.distribution.manifest oci=application/vnd.oci.image
# ask PATH [OPTION...]: the answer is in `body`, without blanks, and in `headers`.
ask() {
  path=$1
  shift
  curl --silent --show-error --noproxy '*' --max-time 600 --unix-socket "$socket" --dump-header headers --output answer \
    --header "Accept: $docker.v2+json, $docker.list.v2+json, $oci.manifest.v1+json, $oci.index.v1+json" "$@" "http://registry/v2/$repository/$path"
  tr -d ' \t\r\n' <answer >body
  # A repository that never had a tag is unknown.
  grep -q '^HTTP/[0-9.]* 2' headers || grep -q NAME_UNKNOWN body || { echo "$repository/$path: $(cat answer)" >&2 && exit 1; }
}
digests() { grep -o '"digest":"[^"]*' | cut -d '"' -f 4; }
is_index() { grep -q '"manifests":\[' body; }

tags() {
  page=tags/list
  while [ -n "$page" ]; do
    ask "$page"
    sed -n 's/.*"tags":\[\([^]]*\).*/\1,/p' body | tr -d '"' | tr , '\n'
    page=$(sed -n 's/^[Ll]ink: .*\(tags\/list?[^>]*\)>.*/\1/p' headers)
  done
}

# When the image in `body` was built, in seconds; nothing if it does not say, or says 1970, as reproducible builds do.
built() {
  while is_index; do ask "manifests/$(digests <body | head -n 1)"; done
  config=$(grep -o '"config":{[^}]*' body | digests)
  [ -n "$config" ] || return 0
  ask "blobs/$config"
  time=$(grep -o '"created":"2[0-9-]*T[^"]*' body | cut -d '"' -f 4 | sort | tail -n 1)
  [ -n "$time" ] || return 0
  seconds=$(date -u -d "$(echo "$time" | sed 's/T/ /; s/[.][0-9]*//; s/Z$//; s/\([+-]..\):\(..\)$/ \1\2/')" +%s)
  echo "$seconds$(echo "$time" | sed -n 's/.*\([.][0-9]*\).*/\1/p')"
}

# DIGEST TAG [BUILT] of each tag. Signatures, whose tags are digests, have no age.
tagged() {
  tags >tags
  for tag in $(sort tags); do
    ask "manifests/$tag"
    digest=$(tr -d '\r' <headers | awk 'tolower($1) == "docker-content-digest:" { print $2 }')
    case $tag in sha256-*) ;; *) built ;; esac >age
    echo "$digest $tag $(cat age)"
  done
}

# The tags and digests by which this repository is used.
used() {
  awk -v repository="$repository" '$1 == "used" {
    if (split($2, parts, "@") > 1) print parts[2]
    else if ($2 !~ ":[^/]*$") parts[1] = $2 ":latest"
    at = index("/" parts[1], "/" repository ":")
    if (at) print substr(parts[1], at + length(repository) + 1)
  }' told
}

# with_parts DIGEST: itself, and the images of its platforms.
with_parts() {
  echo "$1"
  grep -qxF "$1" all || return 0
  ask "manifests/$1"
  is_index || return 0
  for part in $(digests <body); do with_parts "$part"; done
}

retain() {
  awk -v repository="$repository" '$1 == "manifest" && $2 == repository { print $3 }' told >all
  tagged >tagged
  used >used
  oldest=$(awk 'NF == 3 { print $3, $1 }' tagged | sort -u | sort -rn | sed -n "$1s/ .*//p")
  awk -v oldest="${oldest:-0}" '
    FILENAME == "used" { used[$1] }
    FILENAME == "all" && $1 in used || FILENAME == "tagged" && ($2 in used || NF < 3 || $3 >= oldest) { print $1 }' used all tagged >wanted
  for digest in $(sort -u wanted); do with_parts "$digest"; done >kept
  # Those with tags first: a run that is cut off leaves no tag without its platforms.
  for digest in $(awk 'FILENAME == "kept" { seen[$1] = 1 } !seen[$1]++ { print $1 }' kept tagged all); do
    [ "$act" != delete ] || ask "manifests/$digest" --request DELETE
    awk -v name="$repository" -v digest="$digest" '$1 == digest { print name ":" $2; named = 1 } END { if (!named) print name "@" digest }' tagged
  done
}

for repository in $(awk '$1 == "manifest" { print $2 }' told | sort -u); do
  for rule in $(awk '$1 == "keep" { print $2 "=" $3 }' told); do
    case $repository in ${rule%=*})
      retain "${rule#*=}"
      break
      ;;
    esac
  done
done
