#!/bin/sh
# bucket.sh try|empty URL REGION: fails unless the bucket can be listed; `empty` deletes what a registry has put there.
# Reads the login, as a line of curl's configuration.
set -e
act=$1 bucket=$2 region=$3 login=$(cat)
# s3 METHOD: of each URL that is read.
s3() {
  { printf '%s\n' "$login" && sed 's/.*/url = "&"/'; } |
    curl --silent --show-error --fail --fail-early --max-time 120 --config - --request "$1" --aws-sigv4 "aws:amz:$region:s3" \
      --header "x-amz-content-sha256: $(sha256sum </dev/null | cut -c 1-64)"
}

before=
while :; do
  page=$(echo "$bucket?list-type=2&prefix=docker%2Fregistry%2Fv2%2F" | s3 GET) || { echo "cannot list the bucket $bucket" >&2 && exit 1; }
  [ "$act" = empty ] || break
  objects=$(echo "$page" | tr '<' '\n' | sed -n "s|^Key>|$bucket/|p")
  [ -n "$objects" ] || break
  [ "$objects" != "$before" ] || { echo "deleted objects are still listed in $bucket" >&2 && exit 1; }
  echo "$objects" | s3 DELETE
  before=$objects
done
