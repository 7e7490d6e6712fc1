# The arguments of import_role and include_role.
# env: ANSIBLE_ROLES_PATH=../role_arguments
- name: Import
  hosts: one
  gather_facts: false
  tasks:
    - import_role: { name: variants, defaults_from: other, vars_from: other, handlers_from: other, public: false, rolespec_validate: false }
    - debug: { msg: '{{ from_vars is defined }}' }

- name: Include
  hosts: one
  gather_facts: false
  tasks:
    - include_role: { name: variants, handlers_from: other, allow_duplicates: false, rolespec_validate: false }
    - include_role: { name: variants, handlers_from: other, allow_duplicates: false, rolespec_validate: false }
