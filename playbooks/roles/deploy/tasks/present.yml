- name: know its objects
  import_tasks: render.yml

- name: have its namespace
  k8s:
    kind: Namespace
    name: "{{ app_namespace }}"
    field_manager: kplay-deploy
  register: deploy_namespace

# The API says nothing of objects whose namespace is not there.
- name: go to the version
  include_tasks: rollout.yml
  when: not (ansible_check_mode and deploy_namespace is changed)
