# What lies on Ceph, a line a thing; in its image. It mounts CephFS for itself: the nodes may have let go of it.
pools=$(timeout 60 ceph osd pool ls)
echo "$pools" | while read -r pool; do
  case $pool in '' | cephfs-data | cephfs-metadata | .mgr | device_health_metrics) continue ;; esac
  # One that cannot be listed is not empty.
  [ -z "$({ timeout 60 rados --pool "$pool" --all ls || echo unknown; } | head -n 1)" ] || echo "the pool $pool"
done

case $pools in *cephfs-metadata*) ;; *) exit 0 ;; esac
mkdir /cephfs
LIBMOUNT_FORCE_MOUNT2=always timeout 120 ceph-fuse -f --client-fs=cephfs /cephfs >&2 </dev/null &
until grep -q ' /cephfs ' /proc/mounts; do kill -0 $! && sleep 1 || exit; done
cd /cephfs
ls -A | sed '/^volumes$/d'
[ ! -e volumes ] || find volumes -mindepth 1 -maxdepth 1
cd /
umount /cephfs
wait
