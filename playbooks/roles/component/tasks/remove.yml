# Removes the unit, container or pod that ran the component in another deployment mode. With component_pattern `none`, removes all of them.
- name: Check whether {{ component_name }} has a systemd unit
  stat:
    path: /etc/systemd/system/{{ component_name }}.service
  register: component_as_unit

- name: Check whether {{ component_name }} has a static pod
  stat:
    path: "{{ kube_dir }}/manifests/{{ component_name }}.yaml"
  register: component_as_pod

- name: Check whether {{ component_name }} is self-hosted
  stat:
    path: "{{ component_checkpoint_file }}"
  register: component_as_daemonset

- name: Check whether Docker runs on the host
  stat:
    path: /run/docker.sock
  register: component_docker
  when: not runtime_has_docker

- name: Remove {{ component_name }} from systemd
  when: component_as_unit.stat.exists and component_pattern not in ['systemd', 'systemd-docker']
  block:
    - name: Stop the unit of {{ component_name }}
      systemd:
        name: "{{ component_name }}"
        state: stopped
        enabled: false

    - name: Remove the unit file of {{ component_name }}
      file:
        path: /etc/systemd/system/{{ component_name }}.service
        state: absent

# A container that a unit runs is removed when the unit stops.
- name: Remove the container of {{ component_name }}
  docker_container:
    name: "{{ component_name }}"
    state: absent
  register: component_as_container
  when:
    - not component_as_unit.stat.exists and component_pattern not in ['docker', 'systemd-docker'] and kube_pattern != 'adopted'
    - runtime_has_docker or component_docker.stat.exists

- name: Remove the static pod of {{ component_name }}
  include_tasks: remove-static-pod.yml
  when: component_as_pod.stat.exists and component_pattern != 'static-pods'

- name: Remove the self-hosted pod of {{ component_name }}
  include_tasks:
    file: "{{ 'stop-pod.yml' if component_pattern == 'none' else 'remove-daemonset.yml' }}"
  when: component_as_daemonset.stat.exists and component_pattern != 'self-hosted'
