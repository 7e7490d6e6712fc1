# Changes nothing on the hosts.
- name: Check that the inventory selects kube_defaults 2
  assert:
    that: kube_upstream and kube_pattern != 'adopted' and groups['masters'] | default([]) | length > 0
    fail_msg: >-
      migrate.yaml needs a Kubernetes cluster that kplay has installed, and kube_defaults=2 in [all:vars] of its
      inventory. Nothing was changed.
    quiet: true
  run_once: true

- name: Check that the inventory names no images of its own
  assert:
    that: migrate_own_images == []
    fail_msg: >-
      Remove {{ migrate_own_images | join(', ') }} from the inventory: the migrated cluster runs upstream images. To pull them from your
      own registry, set artifact_mirror. Nothing was changed.
    quiet: true

- name: Check that the cluster runs the inventory's version
  include_role:
    name: cluster
    tasks_from: check-join-version

- name: Check whether etcd serves plain HTTP
  uri:
    url: http://127.0.0.1:2379/version
    use_proxy: false
  register: migrate_plain_etcd
  failed_when: false
  check_mode: false
  when: "'etcds' in group_names"

- name: Check that the migration does not change etcd's TLS setting
  assert:
    that: migrate_plain_etcd.status != 200 or kube_etcd_scheme == 'http'
    fail_msg: >-
      etcd on {{ inventory_hostname }} has no TLS, which is on by default with kube_defaults 2 and cannot be turned on
      member by member. Set etcd_tls=false in [all:vars] for the migration; docs/guides/migrate-to-upstream-images.md
      shows how to turn it on afterwards. Nothing was changed.
    quiet: true
  when: "'etcds' in group_names"

- name: Run the preflight checks
  include_role:
    name: preflight

- name: Check that this controller has the cluster's CAs
  include_role:
    name: pki
    tasks_from: checks

- name: Lock the artifacts
  include_role:
    name: artifacts
    tasks_from: lock

- name: Save a snapshot of etcd before the migration
  when: inventory_hostname == groups['etcds'] | intersect(ansible_play_hosts) | sort | first | default('') and migrate_is_due
  vars:
    migrate_is_due: "{{ ansible_play_hosts | map('extract', hostvars, ['preflight_facts', 'defaults']) | map('int') | min < 2 }}"
  block:
    # The inventory describes only how etcd runs after the migration.
    - name: Check whether etcd runs in Docker
      guard: none
      shell: docker exec etcd etcd --version
      register: migrate_etcd_in_docker
      changed_when: false
      failed_when: false
      check_mode: false

    - name: Take the etcd snapshot
      include_role:
        name: etcd
        tasks_from: snapshot
      vars:
        etcd_variant: "{{ 'docker' if migrate_etcd_in_docker.rc == 0 else 'binary' }}"
