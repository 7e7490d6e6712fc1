# Checks the requirements of a cluster (docs/getting-started/requirements.md). Changes nothing, and a problem on one host stops all hosts.
- name: Inspect the hosts
  import_tasks: inspect.yml

# With `always`, a refused version does not hide the other problems.
- name: Check the versions
  any_errors_fatal: true
  block:
    - name: Check that the API servers can run kube_version
      include_role:
        name: masters
        tasks_from: skew

    - name: Check that kube_version is compatible with etcd_version
      include_role:
        name: versions
        tasks_from: check-skew
      vars:
        versions_component: kube-apiserver
        versions_wanted: ["{{ kube_version }}"]
        versions_other: etcd
        versions_running: ["{{ preflight_etcd }}"]
        versions_subject: "kube_version {{ kube_version }} is not compatible with etcd_version {{ preflight_etcd }}"
  always:
    - name: Report the preflight problems
      import_tasks: report.yml

- name: Check that the inventory lists every etcd member
  include_role:
    name: etcd
    tasks_from: check-inventory
  when: inventory_hostname in groups['etcds'] and preflight_facts.etcd_data == 'yes' and preflight_may_bootstrap | bool

- name: Check that etcd can change to etcd_version
  include_role:
    name: etcd
    tasks_from: check-version-change
  when: inventory_hostname in groups['etcds'] and preflight_facts.etcd_data == 'yes' and preflight_may_bootstrap | bool

- name: Check that a new etcd cluster can run etcd_version
  include_role:
    name: versions
    tasks_from: check-upgrade
  vars:
    versions_component: etcd
    versions_wanted: "{{ preflight_etcd }}"
    versions_running: []
    versions_subject: a new etcd cluster cannot run {{ preflight_etcd }}
  when: preflight_may_bootstrap | bool and 'yes' not in groups['etcds'] | map('extract', hostvars, ['preflight_facts', 'etcd_data'])
