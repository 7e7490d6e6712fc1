ceph_version: 18.2.7
ceph_image: "{{ registry }}/root/ceph:v{{ ceph_version }}"

# Each host's own, an OSD on each: empty devices, best by /dev/disk/by-id/…, and files with their sizes, {/srv/osd: 20G}.
ceph_devices: []
ceph_files: {}
# What an OSD aims to take; 1G or more.
ceph_osd_memory: 4G

# Hosts with a monitor, and with a manager and a metadata server. A host keeps those that it has.
ceph_monitors: "{{ ceph_hosts[:3] }}"
ceph_managers: "{{ ceph_hosts[:2] }}"

# Of all data, each on another host.
ceph_copies: 3
# Beside those of the cluster's volumes: {photos: {application: rgw, copies: 2}}, {gallery: {mon: allow r, osd: allow rw pool=photos}}. None is ever deleted.
ceph_pools: {}
ceph_users: {}
# Further options of ceph.conf's [global].
ceph_config: {}

# Seconds to wait for Ceph: to be able to spare a daemon, to have it back, to recover.
ceph_timeout: "{{ platform_timeout }}"
# Daemons and hosts go down though Ceph cannot spare them, as with fewer than three hosts it never can. Volumes stand still meanwhile.
ceph_outage: false
