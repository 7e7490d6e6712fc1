- name: Render the application's objects
  import_tasks: render.yml

- name: Create the application's namespace
  k8s:
    kind: Namespace
    name: "{{ app_namespace }}"
    field_manager: kplay-deploy
  register: deploy_namespace

# The API cannot dry-run objects in a namespace that does not exist.
- name: Roll out the version
  include_tasks: rollout.yml
  when: not (ansible_check_mode and deploy_namespace is changed)
