# Sends what arrives at the hosts of [balancers] to the nodes of several clusters, to each by its weight: docs/guides/blue-green.md.
#   kplay run traffic.yaml                                    as the inventory says
#   kplay run traffic.yaml -e weights=blue:80,green:20        a fifth to green, and back if it answers badly
#   kplay run traffic.yaml -e state=absent                    no balancers any more
- name: make sure that the clusters can take it
  hosts: balancers
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: look before anything is changed
      include_role:
        name: traffic
        tasks_from: validate
      when: state | default('') != 'absent'

# All of them at once: clients come to each.
- name: balance
  hosts: balancers
  gather_facts: false
  rolling:
    batch: 100%
    gate:
      - name: those who get more answer well
        include_role:
          name: traffic
          tasks_from: watch
    rollback:
      - name: go back to the weights of before
        include_role:
          name: traffic
          tasks_from: rollback
  tasks:
    # Hosts of a cluster have it from there.
    - name: run Docker
      include_role:
        name: runtime
      when: state | default('') != 'absent' and inventory_hostname not in groups['etcds'] | default([]) + groups['masters'] | default([]) + groups['nodes'] | default([])

    # On whatever host: no part of a cluster is taken down.
    - name: leave clusters as they are
      guard: none
      block:
        - name: balance, or no longer
          include_role:
            name: traffic
            tasks_from: "{{ 'absent' if state | default('') == 'absent' else 'main' }}"

- name: keep the inventory true
  hosts: balancers
  gather_facts: false
  tasks:
    - name: say what is left to do
      debug:
        msg: "traffic_clusters in the inventory must say {{ weights }} too: the next run without these weights does what it says"
      run_once: true
      when: weights is defined
