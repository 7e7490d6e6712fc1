# on: docker
# docker_network and docker_volume: made, as they are, changed, joined, left and removed.
# run: --check
# run:
# run:
# run: --check --diff
# before: docker rm -f kp-in kp-out >/dev/null 2>&1; docker network rm kp-net kp-six kp-base kp-from >/dev/null 2>&1; docker volume rm kp-vol >/dev/null 2>&1
# before: set -e; docker pull -q $registry/root/busybox:1 >/dev/null
# before: for name in kp-in kp-out; do docker run -d --name $name $registry/root/busybox:1 sleep 1000 >/dev/null; done
- name: Networks
  hosts: all
  gather_facts: false
  module_defaults:
    community.docker.docker_network: {name: kp-net}
    community.docker.docker_volume: {name: kp-vol}
  vars:
    tell: >-
      {% if made.network | default %}{{ made.network.Name }} {{ made.network.Driver }} {{ made.network.IPAM.Config }} {{ made.network.Options }} {{ made.network.Labels }}
      {{ made.network.Internal }} {{ made.network.Containers.values() | map(attribute='Name') | sort }}{% endif %} {{ made.actions | default('no actions') }}
  tasks:
    - name: made
      community.docker.docker_network:
        driver_options: {com.docker.network.bridge.enable_icc: false}
        labels: {a: b, n: 1}
        ipam_config: [{subnet: 10.77.0.0/24, gateway: 10.77.0.1, aux_addresses: {one: 10.77.0.2}}]
      register: made
    - debug: {msg: '{{ tell }}'}
    - name: the same
      community.docker.docker_network: {labels: {a: b}, ipam_config: [{subnet: 10.77.0.0/24}]}
      register: made
    - debug: {msg: '{{ tell }}'}
    - name: joined
      community.docker.docker_network: {connected: [kp-in, kp-nowhere]}
      register: made
    - debug: {msg: '{{ tell }}'}
    - name: appended
      community.docker.docker_network: {connected: [kp-out], appends: true}
      register: made
    - debug: {msg: '{{ tell }}'}
    - name: left
      community.docker.docker_network: {connected: [kp-out]}
      register: made
    - debug: {msg: '{{ tell }}'}
    - name: another subnet keeps who is in it
      community.docker.docker_network: {ipam_config: [{subnet: 10.78.0.0/24}]}
      register: made
    - debug: {msg: '{{ tell }}'}
    - name: forced
      community.docker.docker_network: {force: true, internal: true, ipam_config: [{subnet: 10.78.0.0/24}]}
      register: made
    - debug: {msg: '{{ tell }}'}
    - name: two families
      community.docker.docker_network:
        name: kp-six
        enable_ipv6: true
        ipam_config: [{subnet: 10.79.0.0/24}, {subnet: 'fd00:0:0:9::/64', gateway: 'fd00:0:0:9:0::1'}]
      loop: [1, 2]
    - name: address management
      community.docker.docker_network:
        driver: bridge
        scope: local
        attachable: true
        ingress: false
        ipam_driver: default
        ipam_driver_options: {b: '2', a: '1'}
        labels: {empty: null}
        ipam_config: [{subnet: 10.78.0.0/24, iprange: 10.78.0.128/25, aux_addresses: {z: 10.78.0.9, a: 10.78.0.8}}]
      loop: [1, 2]
      register: managed
    - debug: {msg: "{{ managed.results[-1].network | default({}, true) | dict2items | rejectattr('key', 'in', ['Id', 'Created', 'Containers']) }}"}
    - name: a configuration
      community.docker.docker_network: {name: kp-base, config_only: true, ipam_config: [{subnet: 10.80.0.0/24}]}
      loop: [1, 2]
    - name: from a configuration
      community.docker.docker_network: {name: kp-from, config_from: kp-base}
      loop: [1, 2]
    - name: no subnet
      community.docker.docker_network: {ipam_config: [{subnet: '{{ item }}'}]}
      loop: [10.0.0.0, 10.0.0.0/33, text]
      ignore_errors: true
    - name: a label that is no text
      community.docker.docker_network: {labels: {a: '{{ item }}'}}
      loop: [true, 1.5]
      ignore_errors: true
    - name: gone
      community.docker.docker_network: {name: '{{ item }}', state: absent}
      loop: [kp-net, kp-net, kp-six, kp-from, kp-base]

    - name: a volume
      community.docker.docker_volume: {labels: {a: b}}
      loop: [1, 2]
    - name: another label changes nothing unless it may
      community.docker.docker_volume: {labels: {a: c}, recreate: '{{ item }}'}
      loop: [never, options-changed, options-changed, always]
    - name: driver options
      community.docker.docker_volume: {name: kp-vol, driver_options: {type: tmpfs, device: tmpfs, o: size=1m}, recreate: options-changed}
      loop: [1, 2]
      register: options
    - debug: {msg: '{{ options.results[-1].volume.Options | default(none) }}'}
    - name: no volume
      community.docker.docker_volume: {state: absent}
      loop: [1, 2]
    - name: unknown driver
      community.docker.docker_volume: {driver: nobody}
      ignore_errors: true
