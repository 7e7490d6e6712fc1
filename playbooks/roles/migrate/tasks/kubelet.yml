# Pods cannot move from one cgroup driver to the other. The kubelet creates them again, static pods and those of DaemonSets included.
- name: Download the kubelet
  include_role:
    name: node
    tasks_from: download

- name: Stop the old kubelet
  include_role:
    name: component
    tasks_from: remove
  vars:
    component_name: kubelet
    component_pattern: none

- name: Remove the pods that the old kubelet has created
  shell: for pod in $(/usr/local/bin/crictl pods --quiet); do /usr/local/bin/crictl --timeout 60s rmp --force "$pod" || exit; done

- name: Start the new kubelet
  include_role:
    name: node
    tasks_from: kubelet
