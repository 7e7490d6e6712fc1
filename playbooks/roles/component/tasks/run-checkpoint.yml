# Its checkpoint runs until the cluster has run the object for a while (role masters, checkpoints.sh).
- name: have its image
  include_tasks: pull.yml

- name: run the checkpoint of {{ component_name }}
  copy: "{{ component_checkpoint | combine({'dest': kube_dir ~ '/manifests/' ~ component_name ~ '.checkpoint.yaml'}) }}"
  vars: { component_pattern: static-pods }
  register: component_run
