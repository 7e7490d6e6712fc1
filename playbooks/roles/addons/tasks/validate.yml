- name: refuse add-ons that there are not
  assert:
    that: addons_enabled is not string and addons_enabled is subset(addons_known)
    fail_msg: addons is a list of {{ addons_known | join(', ') }}
    quiet: true
  run_once: true

- name: refuse a dashboard without an image
  assert:
    that: "'dashboard' not in addons_enabled or addons_dashboard_image != ''"
    fail_msg: the inventory must say addons_dashboard_image
    quiet: true
  run_once: true

- name: refuse versions that do not go with this Kubernetes
  assert:
    that: addons_oldest != '' and kube_version is version(addons_oldest, '>=')
    fail_msg: >-
      {{ item }} {{ addons_minor }} {{ 'needs Kubernetes ' ~ addons_oldest ~ ' or newer, not ' ~ kube_version if addons_oldest else
      'is not known: say in addons_need which Kubernetes it needs' }}
    quiet: true
  loop: "{{ addons_enabled | select('in', addons_table) | list }}"
  vars:
    addons_minor: "{{ (addons_versions[item] | string).split('.')[:2] | join('.') }}"
    addons_oldest: "{{ (addons_table | combine(addons_need, recursive=true))[item][addons_minor] | default('') }}"
  run_once: true
