- name: refuse pushes
  copy:
    content: "{{ registry_gc_lock }}\nPOST\nPUT\nPATCH\nDELETE\n"
    dest: "{{ registry_dir }}/refused"
    mode: '0644'

- name: have haproxy read it
  import_tasks: reload-haproxy.yml

# haproxy is two processes when those of before have ended, which they do within hard-stop-after.
- name: wait for requests that were let in before
  shell: |
    count() { for pid in $(pidof haproxy); do grep -lsF {{ registry_dir }}/ "/proc/$pid/cmdline"; done | wc -l; }
    while [ "$(count)" -gt 2 ]; do sleep 1; done
    {{ registry_gc_holds_lock }} || { echo 'another run of registry-gc.yaml has taken over' >&2; exit 1; }
  timeout: 660
  changed_when: false
