# Deploys a version of an application, and rolls back if it is unhealthy. See docs/guides/platform/delivery.md.
#   kplay run deploy.yaml -i inventories/prod -e app=shop -e version=1.4
#   … -e weight=10            a canary with 10% of the requests
#   … -e version=previous     roll back
#   … -e state=absent         remove the application
- name: Deploy the application
  hosts: masters:nodes
  gather_facts: false
  guard: none
  roles:
    - deploy
