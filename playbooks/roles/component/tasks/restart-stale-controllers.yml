# On adopted hosts, these components read the certificate that is embedded in their kubeconfig only at startup.
- name: Find the components that have stale certificates
  include_tasks: find-stale-processes.yml

- name: Restart the controller manager and the scheduler if their certificates are stale
  include_tasks: restart-process.yml
  loop: "{{ component_stale_processes.stdout_lines | intersect(['kube-controller-manager', 'kube-scheduler']) }}"
  loop_control:
    loop_var: component_process
