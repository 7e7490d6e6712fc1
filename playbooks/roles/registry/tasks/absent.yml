- name: have all hosts
  import_tasks: require-all-hosts.yml

- name: look
  import_tasks: inspect.yml

- name: make sure that nobody needs it
  when: registry_existing_stores | length > 0
  block:
    - name: refuse to remove what the inventory does not describe
      assert:
        that: registry_existing_stores == [registry_store] and registry_facts_all | select('match', 'endpoint ') | unique | list == ['endpoint ' ~ registry_endpoint]
        fail_msg: the inventory must say the registry's address and its store, {{ registry_existing_stores | join(', ') }}, until it is removed. Nothing was changed
        quiet: true
      run_once: true

    - name: see what is in use
      include_tasks: images-in-use.yml

    - name: refuse to remove the only copy of an image that runs
      assert:
        that: registry_sole_copies | length == 0
        fail_msg: >-
          the registry holds the only copy that these can be pulled from: {{ registry_sole_copies | join(', ') }}. Copy them elsewhere (images.yaml) and run
          them from there first. Nothing was changed
        quiet: true
      vars:
        registry_names: "{{ ([registry_name, registry_address] + registry_addresses.values() | list) | map('regex_escape') | join('|') }}"
        registry_sole_copies: "{{ (registry_running + ([kube_images['kube-apiserver']] if registry_has_cluster else [])) | select('match', '(' ~ registry_names ~ '):' ~ registry_port ~ '/') | unique | list }}"
      run_once: true

# Before the hosts forget that it is theirs.
- name: empty the store
  when: registry_existing_stores | length > 0 and inventory_hostname == registry_store_hosts | first
  block:
    - name: empty the volume
      file:
        path: "{{ item }}"
        state: absent
      loop: ["{{ registry_volume_mark }}", "{{ registry_volume }}/docker/registry"]
      when: registry_volume != ''

    - name: remove its folders, unless others use them
      shell: cd / && for folder in {{ registry_volume | quote }}/docker {{ registry_volume | quote }}; do [ ! -d "$folder" ] || mountpoint -q "$folder" || rmdir --ignore-fail-on-non-empty "$folder"; done
      when: registry_volume != ''

    - name: empty the bucket
      include_tasks: bucket.yml
      vars:
        registry_bucket_action: empty
      when: registry_volume == ''

- name: stop
  import_tasks: remove.yml

- name: trust it no more
  include_tasks: remove-trust.yml
  vars:
    registry_trust: []
