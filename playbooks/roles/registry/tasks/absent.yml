- name: Require all registry hosts and clients
  import_tasks: require-all-hosts.yml

- name: Inspect the registry
  import_tasks: inspect.yml

- name: Check that the registry is safe to remove
  when: registry_existing_stores | length > 0
  block:
    - name: Check that the inventory describes the installed registry
      assert:
        that: >-
          registry_existing_stores == [registry_store] and registry_facts_all | select('match', 'endpoint ') | unique
          | list == ['endpoint ' ~ registry_endpoint]
        fail_msg: >-
          The inventory does not match the installed registry. Keep registry_address and the storage backend
          ({{ registry_existing_stores | join(', ') }}) in the inventory until the registry is removed. Nothing was changed
        quiet: true
      run_once: true

    - name: Find the images in use
      include_tasks: images-in-use.yml

    - name: Check that no running image exists only in this registry
      assert:
        that: registry_sole_copies | length == 0
        fail_msg: >-
          The registry holds the only copy of images that are in use: {{ registry_sole_copies | join(', ') }}. Copy them to another
          registry with images.yaml and run them from there first. Nothing was changed
        quiet: true
      vars:
        registry_names: "{{ ([registry_name, registry_address] + registry_addresses.values() | list) | map('regex_escape') | join('|') }}"
        registry_sole_copies: >-
          {{ (registry_running + ([kube_images['kube-apiserver']] if registry_has_cluster
          else [])) | select('match', '(' ~ registry_names ~ '):' ~ registry_port ~ '/') | unique | list }}
      run_once: true

# This comes first, because removing the registry deletes the hosts' record of their storage.
- name: Delete the registry's images
  when: registry_existing_stores | length > 0 and inventory_hostname == registry_store_hosts | first
  block:
    - name: Delete the images from the registry volume
      file:
        path: "{{ item }}"
        state: absent
      loop: ["{{ registry_volume_mark }}", "{{ registry_volume }}/docker/registry"]
      when: registry_volume != ''

    - name: Delete the registry volume's directories if they are empty
      shell: >-
        cd / && for dir in {{ registry_volume | quote }}/docker {{ registry_volume | quote }};
        do [ ! -d "$dir" ] || mountpoint -q "$dir" || rmdir --ignore-fail-on-non-empty "$dir"; done
      when: registry_volume != ''

    - name: Delete the images from the S3 bucket
      include_tasks: bucket.yml
      vars:
        registry_bucket_action: empty
      when: registry_volume == ''

- name: Stop and remove the registry
  import_tasks: remove.yml

- name: Stop trusting the registry's CA
  include_tasks: remove-trust.yml
  vars:
    registry_trust: []
