# The checkpoint runs until the DaemonSet's pod has been up for a while (masters/templates/checkpoints.sh.j2).
- name: Install the image of {{ component_name }}
  include_tasks: pull.yml

- name: Run the checkpoint of {{ component_name }}
  copy: "{{ component_checkpoint | combine({'dest': kube_dir ~ '/manifests/' ~ component_name ~ '.checkpoint.yaml'}) }}"
  vars: { component_pattern: static-pods }
  register: component_run
