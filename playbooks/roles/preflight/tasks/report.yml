- name: Check the hosts and the inventory against the cluster's requirements
  cluster_preflight:
    cluster: "{{ preflight_cluster }}"
    probed: "{{ preflight_probed }}"
    failures: "{{ preflight_failures }}"
    ignore: "{{ preflight_ignore }}"
  run_once: true
  any_errors_fatal: true
