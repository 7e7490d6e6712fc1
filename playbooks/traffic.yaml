# Distributes the connections that reach the hosts of [balancers] over several clusters, by weight. See docs/guides/blue-green.md.
#   kplay run traffic.yaml                                    use the weights of the inventory
#   kplay run traffic.yaml -e weights=blue:80,green:20        send 20% to green, and roll back if it is unhealthy
#   kplay run traffic.yaml -e state=absent                    remove the load balancers
- name: Validate the traffic settings
  hosts: balancers
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Validate the traffic settings and probe the clusters
      include_role:
        name: traffic
        tasks_from: validate
      when: state | default('') != 'absent'

# All load balancers change at once, because clients connect to each of them.
- name: Configure the load balancers
  hosts: balancers
  gather_facts: false
  rolling:
    batch: 100%
    gate:
      - name: Check the health of the clusters that get more traffic
        include_role:
          name: traffic
          tasks_from: watch
    rollback:
      - name: Roll back to the previous weights
        include_role:
          name: traffic
          tasks_from: rollback
  tasks:
    # Cluster hosts already have a container runtime.
    - name: Install Docker on the load balancer
      include_role:
        name: runtime
      when: >-
        state | default('') != 'absent' and inventory_hostname not in groups['etcds'] | default([]) + groups['masters'] | default([])
        + groups['nodes'] | default([])

    # No guard is needed, even on a cluster host: no cluster component is stopped.
    - name: Manage the load balancer without cluster guards
      guard: none
      block:
        - name: Install or remove the load balancer
          include_role:
            name: traffic
            tasks_from: "{{ 'absent' if state | default('') == 'absent' else 'main' }}"

- name: Report the next step
  hosts: balancers
  gather_facts: false
  tasks:
    - name: Print a reminder to update the inventory
      debug:
        msg: >-
          Set the weights {{ weights }} in traffic_clusters too. Otherwise the next run without -e weights restores the inventory's weights
      run_once: true
      when: weights is defined
