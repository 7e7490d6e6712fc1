# On hosts that somebody else has set up, these read their certificate from their kubeconfig, at their start and never again.
- name: see who has read another one
  include_tasks: find-stale-processes.yml

- name: start them anew
  include_tasks: restart-process.yml
  loop: "{{ component_stale_processes.stdout_lines | intersect(['kube-controller-manager', 'kube-scheduler']) }}"
  loop_control:
    loop_var: component_process
