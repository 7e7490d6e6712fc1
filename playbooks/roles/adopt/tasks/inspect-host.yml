# Copies the host's static pod manifests to the controller, unchanged.
- name: Fetch the static pod manifests
  fetch:
    src: /etc/kubernetes/manifests/{{ item }}.yaml
    dest: "{{ adopt_manifests_dir }}/{{ inventory_hostname }}/{{ item }}.yaml"
    flat: true
  loop: "{{ (['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] if inventory_hostname in groups['masters'] else []) + (['etcd'] if inventory_hostname in groups['etcds'] and adopt_has_pods else []) }}"

- name: Inspect the etcd unit and link its certificates
  guard: none
  script: etcd.sh /etc/kubernetes/pki {{ item }}
  register: adopt_units
  changed_when: "'linked ' in adopt_units.stdout"
  loop: "{{ (['etcd'] if inventory_hostname in groups['etcds'] else []) + (['kube-apiserver'] if inventory_hostname in groups['masters'] else []) }}"
  when: not adopt_has_pods

- name: Record the settings of the etcd unit
  set_fact:
    adopt_unit: "{{ dict(adopt_units.results[0].stdout_lines | map('split', ' ', 1)) }}"
  when: not adopt_has_pods and inventory_hostname in groups['etcds']
