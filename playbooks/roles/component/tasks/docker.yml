- name: Install the image of {{ component_name }}
  import_tasks: pull.yml

- name: Choose the log rotation for Docker
  include_tasks: log-rotation.yml
  when: component_log_options is not defined

- name: Remove {{ component_name }} from other deployment modes
  include_tasks: remove.yml

- name: Run {{ component_name }} in Docker
  docker_run:
    command: "{{ lookup('template', 'docker-run.j2') }}"
    recreate: "{{ component_force_restart }}"
    settle: "{{ component_settle_seconds }}"
  vars:
    # The log collector knows a container by its tag.
    component_run_options: -d --restart=always{{ ' --log-opt tag=' ~ component_name if kube_upstream else '' }}
  register: component_run
