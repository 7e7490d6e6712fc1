# SECONDS USER: shuts a user out of CephFS, in Ceph's image. Prints what it did.
end=$(($(date +%s) + $1)) user=$2

# The key first, or the client would mount again.
users=$(ceph auth ls)
if echo "$users" | grep -qxF "client.$user"; then
  ceph auth rm "client.$user"
  echo "deleted the key of client.$user"
fi

# An evicted client is on the OSDs' blocklist before another one gets its files. The metadata server may have died with it, and the next be on its way.
mds() { timeout 60 ceph tell mds.cephfs:0 "$@"; }
until mds status | grep -q '"state": "up:active"' && sessions=$(mds client ls "auth_name=$user" --format json) && [ "$(echo $sessions)" = '[]' ]; do
  [ "$(date +%s)" -lt "$end" ] || { echo "no metadata server confirmed the eviction of client.$user" >&2; exit 1; }
  if [ -n "${sessions-}" ] && mds client evict "auth_name=$user"; then echo "evicted client.$user"; else sleep 3; fi
done
