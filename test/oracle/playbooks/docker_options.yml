# on: docker
# docker_container: every option, and every way to compare it. After each list of calls, all of `docker inspect` that the calls decide is printed.
# differs: ^failures on .*: results:
# before: docker rm -f kp-a kp-b >/dev/null 2>&1; docker network rm kp-one kp-two kp-local >/dev/null 2>&1
# before: set -e; docker pull -q $registry/root/busybox:1 >/dev/null; docker tag $registry/root/busybox:1 kp-same:latest
# before: docker network create --subnet 10.81.0.0/24 kp-one; docker network create --subnet 10.82.0.0/24 --ipv6 --subnet fd00:82::/64 kp-two
# before: docker network create --subnet 10.83.0.0/24 -o com.docker.network.bridge.host_binding_ipv4=127.0.0.2 kp-local
# before: docker run -d --name kp-b --ipc shareable --network kp-one -v /shared --stop-signal KILL kp-same sleep 1000
# before: docker export kp-b | docker import -c 'ENV I=1' -c 'LABEL i=1' -c 'EXPOSE 70' -c 'VOLUME /i' -c 'CMD ["sleep", "999"]' - kp-rich:1
- name: Options
  hosts: all
  gather_facts: false
  module_defaults:
    community.docker.docker_container: {name: kp-a, image: kp-rich:1, stop_signal: SIGKILL}
  vars:
    inspected: |-
      {% for one in calls.results %}
      {% set now = one.container | default({}, true) %}
      {% if now %}
      {{ loop.index }}: {{ now.State.Status }} {{ 'kept' if now.Id == loop.previtem.container.Id | default else 'new' }}
      {% for key, value in now.Config | combine(now.HostConfig) | dictsort if value %}
      {{ key }}={{ value | to_json(sort_keys=true) }}
      {% endfor %}
      {% for name, endpoint in now.NetworkSettings.Networks | dictsort %}
      network {{ name }} {{ endpoint.Aliases or [] }} {{ endpoint.Links or [] }} {{ endpoint.IPAMConfig or {} }}
      {% endfor %}
      {% endif %}
      {% endfor %}
    print: "{{ inspected | regex_replace('[0-9a-f]{12,64}', 'ID') | split('\n') }}"
  tasks:
    - name: all options twice
      community.docker.docker_container:
        entrypoint: [sh, -c]
        command: ['exec sleep 1000', 1, true]
        env: {Z: 'two words', A: "quotes ' \" \\ é %s"}
        labels: {a: b, n: 1}
        ports: ['5999:80', '127.0.0.1:5998:80', '5990-5991:90-91/udp', 81, '127.0.0.1::82', '5980-5985:83']
        exposed: ['60-61', 62/udp]
        volumes: [/anonymous, '/tmp:/t', 'kp-named:/n:ro', './relative:/r', '~/home:/h:ro']
        volumes_from: [kp-b]
        tmpfs: ['/run:rw,size=1m', /scratch]
        devices: [/dev/null, '/dev/zero:/dev/z', '/dev/full:/dev/f:r']
        etc_hosts: {one: 10.0.0.1}
        sysctls: {net.ipv4.ip_forward: 1}
        dns_servers: [10.0.0.2, 10.0.0.1]
        dns_search_domains: [b.test, a.test]
        dns_opts: ['ndots:2']
        privileged: false
        capabilities: [net_admin]
        cap_drop: [MKNOD]
        security_opts: ['no-new-privileges:true']
        hostname: kp
        domainname: a.test
        user: '1:2'
        groups: [3, '4']
        working_dir: /t
        ipc_mode: private
        userns_mode: host
        cgroup_parent: kp.slice
        runtime: runc
        init: false
        interactive: true
        tty: true
        read_only: true
        auto_remove: false
        memory: 64M
        memory_reservation: 32m
        memory_swap: unlimited
        shm_size: 1.5M
        cpus: 0.5
        cpu_shares: 512
        cpuset_cpus: '0'
        pids_limit: 100
        oom_score_adj: 10
        ulimits: ['nofile:100:200', 'nproc:300']
        log_driver: json-file
        log_opt: {max-size: 1m, max-file: 2}
        restart_policy: on-failure
        restart_retries: 2
        stop_signal: SIGKILL
        stop_timeout: 3
        comparisons: {'*': strict}
      loop: [1, 2]
      register: calls
    - debug: {var: print}

    - name: comparisons
      community.docker.docker_container: '{{ item }}'
      loop:
        - {}
        - {env: {}, volumes: [], ports: [], dns_opts: [], tmpfs: [], log_driver: json-file, log_options: {}, stop_timeout: 9, labels: {}}
        - {dns_servers: [10.0.0.1], comparisons: {dns_servers: allow_more_present}}
        - {ports: ['1:1'], user: '7', comparisons: {ports: ignore, user: ignore, healthcheck: strict}}
        - {image: kp-same, comparisons: {image: ignore}}
        - {image: kp-same, command: sleep 1, comparisons: {'*': ignore}}
        - {memory: 128M, cpu_shares: 256, restart_policy: always}
        - {cpus: 0.25, env: {A: '1'}, volumes: ['/tmp:/t'], exposed_ports: [60]}
        - {cpus: 0.5, env: {A: '1'}, volumes: ['/tmp:/t'], exposed_ports: [60]}
        - {comparisons: {env: strict}, volumes: ['/tmp:/t'], exposed_ports: [60]}
        - {comparisons: {volumes: strict}, exposed_ports: [60]}
        - {comparisons: {expose: strict}}
        - {comparisons: {'*': strict}, command: [], labels: {}}
        - {image: kp-same, command: sleep 1000}
        - {image: 'kp-same:latest', command: sleep 1000}
        - {state: present, env: {A: '2'}}
      register: calls
    - debug: {var: print}

    - name: networks
      community.docker.docker_container: '{{ item }}'
      loop:
        - {networks: [{name: kp-one}], network_mode: default, recreate: true}
        - {networks: [{name: kp-one}], network_mode: default}
        - &two
          networks:
            - {name: kp-one, aliases: [a, b], ipv4_address: 10.81.0.9, links: [kp-b, 'kp-b:other']}
            - {name: kp-two, aliases: [c], ipv6_address: 'fd00:82::9'}
        - *two
        - {networks: [{name: kp-one, aliases: [a]}]}
        - {networks: [{name: kp-one, aliases: [d]}, {name: bridge}]}
        - {networks: [{name: kp-one, aliases: [e]}], comparisons: {networks: ignore}}
        - {networks: [{name: kp-one}], comparisons: {networks: strict}}
        - {networks: [], comparisons: {'*': strict}}
        - {networks: [], comparisons: {networks: strict}, recreate: true}
        - {networks: [{name: kp-two}], network_mode: bridge, recreate: true, state: present}
        - {networks: [{name: kp-two}, {name: kp-one}], network_mode: bridge}
        - {networks: [{name: kp-one}, {name: kp-local}], ports: ['5999:80']}
        - {networks: [{name: kp-one}, {name: kp-local}], ports: ['5999:80']}
      register: calls
    - debug: {var: print}
    - name: failures
      community.docker.docker_container: '{{ item }}'
      loop:
        - {networks: [{name: kp-missing}], state: present}
        - {networks: [{name: kp-one, color: red}]}
        - {ports: ['localhost:1:1']}
      ignore_errors: true
    - name: a MAC address, if the engine is new enough
      community.docker.docker_container: {networks: [{name: kp-one, mac_address: 02-42-0a-51-00-09}]}
      ignore_errors: true

    - name: shared namespaces
      community.docker.docker_container: '{{ item }}'
      loop:
        - &shared {network_mode: 'container:kp-b', pid_mode: 'container:kp-b', ipc_mode: 'container:kp-b', uts: host, image: kp-same, command: sleep 1000}
        - *shared
        - {name: kp-b, image: kp-same, command: sleep 1001, ipc_mode: shareable}
        - {<<: *shared, state: present}
        - {name: kp-b, image: kp-same, command: sleep 1001, auto_remove: true, privileged: true}
      register: calls
    - debug: {var: print}

    - shell: docker pause kp-b
    - name: a paused container stays paused
      community.docker.docker_container: {name: kp-b, image: kp-same}
    - name: pull in check mode
      community.docker.docker_container: {name: kp-b, image: kp-same, pull: always}
      check_mode: true
    - shell: docker rm -f kp-a kp-b && docker network rm kp-one kp-two kp-local && docker volume rm kp-named && rmdir relative home
