# A failure here leaves the registry read-only, which loses no data.
- name: Wait for the garbage collector to finish
  shell: "{{ registry_await_collector }}"
  delegate_to: "{{ registry_hosts[0] }}"
  changed_when: false

# A cache entry for a deleted layer would make the next push skip that layer. If Redis is down (curl exits with 7), it restarts empty.
- name: Flush the registry's Redis cache
  shell: |
    said=$({ sed -n 's/^requirepass/AUTH/p' {{ registry_dir }}/redis.conf; printf 'FLUSHALL\nQUIT\n'; } |
      curl --silent --show-error --noproxy '*' --max-time 30 telnet://127.0.0.1:{{ registry_redis_port }})
    [ $? = 7 ] || [ "$(echo "$said" | grep -c '^+OK')" = 3 ]

- name: Allow pushes to the registry
  shell: "! {{ registry_gc_holds_lock }} || : >{{ registry_dir }}/refused"

- name: Reload the registry's HAProxy
  import_tasks: reload-haproxy.yml
