# runtime_unit reads runtime_file when it is started or reloaded. Whether it has, the host says: a run may have been cut off since the file was written.
- name: see whether {{ runtime_unit }} has read its configuration
  guard: none
  shell: |
    # Without the weekday and the zone, which the date of uutils cannot parse.
    changed=$(TZ=UTC systemctl show --property=StateChangeTimestamp {{ runtime_unit }} | cut -s -d ' ' -f 2,3)
    for file in {{ runtime_file }}; do
      [ ! -e "$file" ] || [ "$(stat -c %Y "$file")" -le "$(date -u -d "$changed" +%s)" ] || echo "$file"
    done
    ! systemctl show --property=NeedDaemonReload {{ runtime_unit }} | grep -q yes || echo its unit
    # That does not tell of the first drop-in, whose folder is new (systemd 252).
    known=$(systemctl show --property=DropInPaths {{ runtime_unit }})
    for file in /etc/systemd/system/{{ runtime_unit }}.service.d/*.conf; do
      case $known in *"$file"*) ;; *) [ ! -e "$file" ] || echo "$file" ;; esac
    done
  register: runtime_unapplied
  changed_when: false
  check_mode: false

- name: have {{ runtime_unit }} read it
  systemd:
    name: "{{ runtime_unit }}"
    state: "{{ runtime_unit_state }}"
    daemon_reload: true
  when: runtime_is_new or runtime_unapplied.stdout != ''
