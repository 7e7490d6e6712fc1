- name: Block pushes to the registry
  copy:
    content: "{{ registry_gc_lock }}\nPOST\nPUT\nPATCH\nDELETE\n"
    dest: "{{ registry_dir }}/refused"
    mode: '0644'

- name: Reload the registry's HAProxy
  import_tasks: reload-haproxy.yml

# HAProxy is down to two processes once its old workers have exited, which they do within hard-stop-after.
- name: Wait for pushes in progress to finish
  shell: |
    count() { for pid in $(pidof haproxy); do grep -lsF {{ registry_dir }}/ "/proc/$pid/cmdline"; done | wc -l; }
    while [ "$(count)" -gt 2 ]; do sleep 1; done
    {{ registry_gc_holds_lock }} || { echo 'another run of registry-gc.yaml has taken over' >&2; exit 1; }
  timeout: 660
  changed_when: false
