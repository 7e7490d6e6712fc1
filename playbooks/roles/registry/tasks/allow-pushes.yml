# Whatever fails here leaves the registry closed, which loses nothing.
- name: wait until no collector is at work
  shell: "{{ registry_await_collector }}"
  delegate_to: "{{ registry_hosts[0] }}"
  changed_when: false

# A cache that remembers a swept layer tells the next push that it need not send it. A Redis that takes no connection (7) begins empty.
- name: empty the cache
  shell: |
    said=$({ sed -n 's/^requirepass/AUTH/p' {{ registry_dir }}/redis.conf; printf 'FLUSHALL\nQUIT\n'; } |
      curl --silent --show-error --noproxy '*' --max-time 30 telnet://127.0.0.1:{{ registry_redis_port }})
    [ $? = 7 ] || [ "$(echo "$said" | grep -c '^+OK')" = 3 ]

- name: take pushes again
  shell: "! {{ registry_gc_holds_lock }} || : >{{ registry_dir }}/refused"

- name: have haproxy read it
  import_tasks: reload-haproxy.yml
