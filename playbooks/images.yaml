# Copies images between registries and bundles. A bundle is a directory on the controller, for air-gapped sites.
# See docs/guides/platform/registry.md.
#   kplay run images.yaml -e from=old.example.net:5000                     all its images, to the platform's registry
#   kplay run images.yaml -e to=/media/bundle -e images=shop/cart:7,shop/pay
#   kplay run images.yaml -e from=/media/bundle
- name: Copy images
  hosts: "{{ via | default(groups['registries'] | default([]) | first | default('localhost')) }}"
  gather_facts: false
  guard: none
  roles:
    - images
