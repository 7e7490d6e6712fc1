#!/bin/sh
# empty-bucket.sh URL REGION: deletes what a registry has put into a bucket. Reads the login, as a line of curl's configuration.
set -e
bucket=$1 region=$2 login=$(cat)
# s3 METHOD: of each URL that is read.
s3() {
  { printf '%s\n' "$login" && sed 's/.*/url = "&"/'; } |
    curl --silent --show-error --fail --fail-early --config - --request "$1" --aws-sigv4 "aws:amz:$region:s3" \
      --header "x-amz-content-sha256: $(sha256sum </dev/null | cut -c 1-64)"
}

before=
while :; do
  page=$(echo "$bucket?list-type=2&prefix=docker%2Fregistry%2Fv2%2F" | s3 GET)
  objects=$(echo "$page" | tr '<' '\n' | sed -n "s|^Key>|$bucket/|p")
  [ -n "$objects" ] || break
  [ "$objects" != "$before" ] || { echo "$bucket keeps what is deleted" >&2 && exit 1; }
  echo "$objects" | s3 DELETE
  before=$objects
done
