#!/bin/sh
# Installs the store's mapping and ingest pipeline, and applies the retention. Repeats, because a store may return with an empty disk.
# Arguments: the store's URL, the prefix of the indices, the days and the bytes to retain.
set -u
url=${1%/} name=$2 days=$3 most_bytes=$4
trap exit TERM

ask() {
  method=$1 path=$2
  shift 2
  answer=$(curl --config /etc/logs/curl.conf --silent --show-error --fail-with-body --max-time 45 --request "$method" \
    --header 'Content-Type: application/json' "$@" "$url$path") || { echo "$method $path: $answer" >&2 && return 1; }
}

index_of() { echo "$name-$(date -u -d "@$(($(date +%s) - $1 * 86400))" +%Y.%m.%d)"; }

# Of the indices, newest first: those that are too old or do not fit, but never today's.
expired() {
  awk -v pattern="^$name-[0-9][0-9][0-9][0-9][.][0-9][0-9][.][0-9][0-9]\$" -v oldest="$(index_of "$days")" -v today="$(index_of 0)" \
    -v most="$most_bytes" '$1 ~ pattern { sum += $2; if ($1 < oldest || $1 < today && sum > most) print $1 }'
}

keep() {
  ask PUT "/_ingest/pipeline/$name" --data @/etc/logs/pipeline.json &&
    ask PUT "/_index_template/$name" --data "{\"index_patterns\": [\"$name-2*\"], \"template\": $(cat /etc/logs/index.json)}" &&
    ask PUT "/_index_template/$name-incoming" \
      --data "{\"index_patterns\": [\"$name-INCOMING\"], \"template\": {\"settings\": {\"default_pipeline\": \"$name\"}}}" &&
    ask GET "/_cat/indices/$name-2*?format=txt&h=index,store.size&bytes=b&s=index:desc" || return
  for index in $(echo "$answer" | expired); do
    ask DELETE "/$index?ignore_unavailable=true" || return
    echo "deleted $index"
  done
}

while true; do
  if keep; then touch /dev/shm/ready && sleep 60; else sleep 5; fi &
  wait
done
