# Collects what tasks/report.yml checks, and sets preflight_facts on each host.
- name: Inspect the host
  cluster_inspect:
    etcd_data_dir: "{{ etcd_data_dir | default('/var/etcd/data') }}"
  register: preflight_inspection
  # The report includes the failure, and stops all hosts.
  ignore_errors: true

- name: Record why the host could not be inspected
  set_fact:
    preflight_failure: "{{ preflight_inspection.msg }}"
  when: preflight_inspection is failed

- name: Collect the host's settings
  when: preflight_inspection is not failed
  any_errors_fatal: true
  block:
    - name: Check the artifact sources
      include_role:
        name: artifacts
        tasks_from: check
      when: kube_upstream and kube_pattern != 'adopted'

    - name: Record the host's inspection and settings
      set_fact:
        preflight_facts: "{{ preflight_inspection.seen }}"
        preflight_host: "{{ preflight_settings }}"

- name: Choose the connections to probe
  cluster_probe_plan:
    cluster: "{{ preflight_cluster }}"
  register: preflight_plan
  run_once: true

- name: Probe the ports of other hosts and the VIP
  cluster_probe:
    targets: "{{ preflight_plan.probes[inventory_hostname].targets }}"
    vip: "{{ preflight_plan.probes[inventory_hostname].vip | default(omit) }}"
  register: preflight_probe
  when: inventory_hostname in preflight_plan.probes
  any_errors_fatal: true
