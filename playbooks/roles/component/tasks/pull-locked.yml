# containerd pulls the image, through mirrors and proxies and at its locked digest. Docker and units get their copy from containerd.
- name: Check whether the image of {{ component_name }} is unpacked
  stat:
    path: "{{ component_root }}"
  register: component_is_unpacked
  when: component_pattern == 'systemd'

- name: Pull the image of {{ component_name }} into containerd
  include_role:
    name: artifacts
    tasks_from: image
  vars:
    artifacts_image: "{{ component_image }}"
  when: component_pattern != 'systemd' or not component_is_unpacked.stat.exists

# The directory gets its name only when it is on disk: a power failure leaves empty files.
- name: Unpack the image of {{ component_name }}
  guard: none
  shell: |
    set -e
    root={{ component_root | quote }} mounted=/run/kplay.image.{{ component_name }}
    unmount() { {{ kube_ctr }} images unmount --rm "$mounted" >/dev/null; }
    ! mountpoint -q "$mounted" || unmount
    rm -rf "$root.new"
    mkdir -p "$root.new" "$mounted"
    {{ kube_ctr }} images mount {{ component_image | quote }} "$mounted" >/dev/null
    trap 'unmount && rmdir "$mounted"' EXIT
    cp -a "$mounted/." "$root.new"
    sync -f "$root.new"
    mv "$root.new" "$root"
  when: component_pattern == 'systemd' and not component_is_unpacked.stat.exists

# Docker's image IDs cannot be compared with containerd's digests, so the pair is recorded. Without --local, ctr can exit before it has
# written the end of the archive.
- name: Load the image of {{ component_name }} into Docker
  guard: none
  shell: |
    set -e
    image={{ component_image | quote }} record={{ component_unpacked | quote }}/docker-{{ component_image | hash('sha1') }}
    pair() { echo $({{ kube_ctr }} images ls "name==$image" | awk 'NR == 2 { print $3 }') $(docker images --quiet --no-trunc "${image#docker.io/library/}"); }
    [ ! -e "$record" ] || [ "$(cat "$record")" != "$(pair)" ] || exit 0
    {{ kube_ctr }} images export --local - "$image" | docker load
    mkdir -p "${record%/*}"
    pair >"$record"
  register: component_loaded
  changed_when: component_loaded.stdout != ''
  when: component_pattern in ['docker', 'systemd-docker']
