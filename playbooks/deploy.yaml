# Takes an application to a version, and back where that does not work: docs/guides/platform/delivery.md.
#   kplay run deploy.yaml -i inventories/prod -e app=shop -e version=1.4
#   … -e weight=10            a tenth of the requests, beside the version that runs
#   … -e version=previous     back
#   … -e state=absent
- name: deploy
  hosts: masters:nodes
  gather_facts: false
  guard: none
  roles:
    - deploy
