# Restarts or reloads runtime_unit if it has not read runtime_file yet. The host's timestamps decide, because a run may have been
# interrupted after it wrote the file.
- name: Check whether {{ runtime_unit }} has read its configuration
  guard: none
  shell: |
    # Without the weekday and the zone, which the date of uutils cannot parse.
    changed=$(TZ=UTC systemctl show --property=StateChangeTimestamp {{ runtime_unit }} | cut -s -d ' ' -f 2,3)
    for file in {{ runtime_file }}; do
      [ ! -e "$file" ] || [ "$(stat -c %Y "$file")" -le "$(date -u -d "$changed" +%s)" ] || echo "$file"
    done
    ! systemctl show --property=NeedDaemonReload {{ runtime_unit }} | grep -q yes || echo its unit
    # NeedDaemonReload misses the first drop-in, whose directory is new (systemd 252).
    known=$(systemctl show --property=DropInPaths {{ runtime_unit }})
    for file in /etc/systemd/system/{{ runtime_unit }}.service.d/*.conf; do
      case $known in *"$file"*) ;; *) [ ! -e "$file" ] || echo "$file" ;; esac
    done
  register: runtime_unapplied
  changed_when: false
  check_mode: false

- name: Apply the configuration of {{ runtime_unit }}
  systemd:
    name: "{{ runtime_unit }}"
    state: "{{ runtime_unit_state }}"
    daemon_reload: true
  when: runtime_is_new or runtime_unapplied.stdout != ''
