# Copies images between registries and bundles; a bundle is a folder of the controller. docs/guides/platform/registry.md
#   kplay run images.yaml -e from=old.example.net:5000                     all that it has, to the platform's registry
#   kplay run images.yaml -e to=/media/bundle -e images=shop/cart:7,shop/pay
#   kplay run images.yaml -e from=/media/bundle
- name: copy images
  hosts: "{{ via | default(groups['registries'] | default([]) | first | default('localhost')) }}"
  gather_facts: false
  guard: none
  roles:
    - images
