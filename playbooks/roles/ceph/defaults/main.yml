# Set per host. Each gets one OSD: empty devices, preferably as /dev/disk/by-id/…, and files with their sizes, {/srv/osd: 20G}.
ceph_devices: []
ceph_files: {}
# The memory target of each OSD: 1G or more.
ceph_osd_memory: 4G

# The hosts with a monitor, and those with a manager and a metadata server. Existing daemons are never removed.
ceph_monitors: "{{ ceph_hosts[:3] }}"
ceph_managers: "{{ ceph_hosts[:2] }}"

# The number of replicas of all data, each on a different host.
ceph_copies: 3
# Extra pools and users, which are never deleted: {photos: {application: rgw, copies: 2}} and {gallery: {mon: allow r, osd: allow rw
# pool=photos}}.
ceph_pools: {}
ceph_users: {}
# Extra options for the [global] section of ceph.conf.
ceph_config: {}

# Seconds to wait until a daemon is safe to stop, until it is up again, and until Ceph has recovered.
ceph_timeout: "{{ platform_timeout }}"
# Stop daemons and hosts even if Ceph cannot tolerate it, as is always the case with fewer than three hosts. Volume I/O blocks meanwhile.
ceph_outage: false
