# What ran the component in another pattern goes before this one starts it: a unit, a container or a pod. With component_pattern `none` all of them do.
- name: see whether a unit runs {{ component_name }}
  stat:
    path: /etc/systemd/system/{{ component_name }}.service
  register: component_as_unit

- name: see whether the kubelet runs {{ component_name }}
  stat:
    path: "{{ kube_dir }}/manifests/{{ component_name }}.yaml"
  register: component_as_pod

- name: see whether the cluster runs {{ component_name }} here
  stat:
    path: "{{ component_checkpoint_file }}"
  register: component_as_daemonset

- name: Check whether Docker runs on the host
  stat:
    path: /run/docker.sock
  register: component_docker
  when: not runtime_has_docker

- name: give up its unit
  when: component_as_unit.stat.exists and component_pattern not in ['systemd', 'systemd-docker']
  block:
    - name: stop it
      systemd:
        name: "{{ component_name }}"
        state: stopped
        enabled: false

    - name: remove it
      file:
        path: /etc/systemd/system/{{ component_name }}.service
        state: absent

# A container under a unit is the unit's own, and goes with it.
- name: give up its container
  docker_container:
    name: "{{ component_name }}"
    state: absent
  register: component_as_container
  when:
    - not component_as_unit.stat.exists and component_pattern not in ['docker', 'systemd-docker'] and kube_pattern != 'adopted'
    - runtime_has_docker or component_docker.stat.exists

- name: give up its pod
  include_tasks: remove-static-pod.yml
  when: component_as_pod.stat.exists and component_pattern != 'static-pods'

- name: give up its part of an object
  include_tasks:
    file: "{{ 'stop-pod.yml' if component_pattern == 'none' else 'remove-daemonset.yml' }}"
  when: component_as_daemonset.stat.exists and component_pattern != 'self-hosted'
