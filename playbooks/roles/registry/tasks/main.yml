# All registries at once: nothing here restarts one that serves.
- name: look
  import_tasks: inspect.yml

- name: refuse a host that cannot run it
  assert:
    that: registry_obstacles | trim == ''
    fail_msg: "{{ registry_obstacles.splitlines() | join('; ') }}"
    quiet: true
  vars:
    registry_obstacles: "{{ lookup('template', 'obstacles.j2') }}"

- name: have one volume
  include_tasks: volume.yml
  when: registry_volume != ''

- name: run Docker
  include_role:
    name: runtime
    tasks_from: docker
  when: registry_owns_docker

- name: refuse keys that do not open the bucket
  include_tasks: bucket.yml
  vars:
    registry_bucket_action: try
  when: registry_volume == ''

- name: make folders for the registry
  file:
    path: "{{ item }}"
    state: directory
    mode: '0700'
  loop: ["{{ registry_dir }}", "{{ registry_state }}", "{{ registry_sockets }}"]

- name: have certificates
  import_tasks: certificates.yml

- name: trust the others, which may have its images
  include_tasks: trust.yml
  when: registry == registry_endpoint

- name: have its images on the disk
  include_tasks: fetch-images.yml
  vars:
    registry_needed: "{{ registry_own_images }}"

- name: know whether it serves
  set_fact:
    registry_is_serving: "{{ ['works kplay-registry', 'works haproxy-registry'] is subset(registry_facts) }}"
    registry_shares_address: "{{ 'holds the address' in registry_facts and registry_facts_all.count('holds the address') > 1 }}"

- name: start what serves nobody
  include_tasks: instance.yml
  when: not registry_is_serving
