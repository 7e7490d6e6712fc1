- name: Check that storage is safe to remove
  import_tasks: check-removal.yml

- name: Remove the StorageClasses and their provisioners
  k8s_set:
    name: platform-storage
    state: absent
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true

- name: List the remaining PersistentVolumes
  k8s_info:
    kind: PersistentVolume
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: storage_volumes

- name: Delete the remaining CephFS PersistentVolumes
  k8s:
    kind: PersistentVolume
    name: "{{ item }}"
    state: absent
  loop: >-
    {{ storage_volumes.resources | selectattr('spec.hostPath', 'defined') | selectattr('spec.hostPath.path', 'match', kube_cephfs
    ~ '/volumes/') | map(attribute='metadata.name') | list }}
  delegate_to: "{{ cluster_master }}"
  run_once: true

- name: Remove CephFS from the nodes
  when: group_names | intersect(['masters', 'nodes']) != []
  block:
    - name: Unmount CephFS
      include_tasks: unmount.yml

    - name: Remove the storage mounts from the kubelet and the controller manager
      include_tasks: kubernetes.yml
      when: kube_pattern != 'adopted' and not kube_upstream

- name: Remove Ceph from its hosts
  include_role:
    name: ceph
    tasks_from: absent
  when: inventory_hostname in ceph_hosts

- name: Delete the unused Ceph images
  shell: |
    for repository in {{ [ceph_image, storage_client_image] | map('regex_replace', '(:[^:/@]+)?(@.*)?$', '') | unique | map('quote') | join(' ') }}; do
      for image in $(docker images --quiet "$repository" | sort -u); do
        [ -n "$(docker ps --all --quiet --filter "ancestor=$image")" ] || docker rmi --force "$image" || exit
      done
    done
  register: storage_images
  changed_when: storage_images.stdout != ''
