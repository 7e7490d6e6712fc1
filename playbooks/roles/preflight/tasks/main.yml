# Checks all that a cluster requires (docs/getting-started/requirements.md). Nothing is changed, and a problem of one host stops all of them.
- name: Inspect the hosts
  import_tasks: inspect.yml

# With `always`, a refused version does not hide the other problems.
- name: Check the versions
  any_errors_fatal: true
  block:
    - name: refuse a version that the API servers cannot go to
      include_role:
        name: masters
        tasks_from: skew

    - name: refuse API servers that are too new for the etcd that is wanted
      include_role:
        name: versions
        tasks_from: beside
      vars:
        versions_component: kube-apiserver
        versions_wanted: ["{{ kube_version }}"]
        versions_other: etcd
        versions_running: ["{{ preflight_etcd }}"]
        versions_subject: "kube_version {{ kube_version }} does not go with etcd_version {{ preflight_etcd }}"
  always:
    - name: Report the problems
      import_tasks: report.yml

- name: refuse an inventory that lost a member of etcd
  include_role:
    name: etcd
    tasks_from: check-inventory
  when: inventory_hostname in groups['etcds'] and preflight_facts.etcd_data == 'yes' and preflight_may_bootstrap | bool

- name: refuse a version that etcd cannot go to
  include_role:
    name: etcd
    tasks_from: check-version-change
  when: inventory_hostname in groups['etcds'] and preflight_facts.etcd_data == 'yes' and preflight_may_bootstrap | bool

- name: refuse a version that etcd should not begin with
  include_role:
    name: versions
    tasks_from: step
  vars:
    versions_component: etcd
    versions_wanted: "{{ preflight_etcd }}"
    versions_running: []
    versions_subject: a new cluster cannot go to {{ preflight_etcd }}
  when: preflight_may_bootstrap | bool and 'yes' not in groups['etcds'] | map('extract', hostvars, ['preflight_facts', 'etcd_data'])
