# A systemd unit in every deployment mode: what monitors Docker, containerd and the kubelet must not depend on them.
- name: Run {{ metrics_name }}
  include_role:
    name: component
  vars:
    component_name: kplay-{{ metrics_name }}
    component_image: "{{ metrics_programs[metrics_name].image }}"
    component_pattern: systemd
    component_unpacked: "{{ metrics_unpacked }}"
    component_force_restart: "{{ 'silent ' ~ metrics_name in metrics_probe.stdout_lines }}"
