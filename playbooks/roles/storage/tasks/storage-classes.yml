- name: List the platform's StorageClasses
  k8s_info:
    api_version: storage.k8s.io/v1
    kind: StorageClass
    label_selectors: [kplay.dev/set=platform-storage]
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: storage_classes_found
