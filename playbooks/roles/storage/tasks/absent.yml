- name: look before anything is removed
  import_tasks: check-removal.yml

- name: serve no claims
  k8s_set:
    name: platform-storage
    state: absent
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true

- name: see which volumes have outlived their claims
  k8s_info:
    kind: PersistentVolume
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: storage_volumes

- name: forget them
  k8s:
    kind: PersistentVolume
    name: "{{ item }}"
    state: absent
  loop: "{{ storage_volumes.resources | selectattr('spec.hostPath', 'defined') | selectattr('spec.hostPath.path', 'match', kube_cephfs ~ '/volumes/') | map(attribute='metadata.name') | list }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true

- name: take it off the nodes
  when: group_names | intersect(['masters', 'nodes']) != []
  block:
    - name: unmount CephFS
      include_tasks: unmount.yml

    - name: take its volumes from Kubernetes
      include_tasks: kubernetes.yml
      when: kube_pattern != 'adopted'

- name: take Ceph off its hosts
  include_role:
    name: ceph
    tasks_from: absent
  when: inventory_hostname in ceph_hosts

- name: remove the images of Ceph that nothing uses
  shell: |
    for repository in {{ [ceph_image, storage_client_image] | map('regex_replace', '(:[^:/@]+)?(@.*)?$', '') | unique | map('quote') | join(' ') }}; do
      for image in $(docker images --quiet "$repository" | sort -u); do
        [ -n "$(docker ps --all --quiet --filter "ancestor=$image")" ] || docker rmi --force "$image" || exit
      done
    done
  register: storage_images
  changed_when: storage_images.stdout != ''
