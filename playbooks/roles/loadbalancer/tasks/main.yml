- name: ask haproxy, keepalived and what is behind them
  include_role:
    name: component
    tasks_from: probe
  vars:
    component_probes: "{{ kube_master_probes }}"

- name: balance, where nobody else does
  when: "'loadbalancer' in kube_layers"
  block:
    - name: make a folder for the load balancer
      file:
        path: "{{ loadbalancer_dir }}"
        state: directory
        mode: '0755'

    - name: write what haproxy reads
      template:
        src: haproxy.cfg.j2
        dest: "{{ loadbalancer_dir }}/haproxy.cfg"
        mode: '0644'

    # One master at a time: while its load balancer is restarted, another one holds the address.
    - name: restart what reads its configuration at its start
      guard: apiserver
      when: loadbalancer_is_healthy
      block:
        - name: run the load balancer
          include_tasks: components.yml

    # A master that serves nobody has nothing to lose, and the others may wait for it.
    - name: start what does not work
      guard: none
      when: not loadbalancer_is_healthy
      block:
        - name: run the load balancer
          include_tasks: components.yml
