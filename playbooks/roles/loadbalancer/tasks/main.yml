- name: Probe the load balancer and the control plane components
  include_role:
    name: component
    tasks_from: probe
  vars:
    component_probes: "{{ kube_master_probes }}"

- name: Install the API load balancer
  when: "'loadbalancer' in kube_layers"
  block:
    - name: Create the load balancer's configuration directory
      file:
        path: "{{ loadbalancer_dir }}"
        state: directory
        mode: '0755'

    - name: Write the configuration of HAProxy
      template:
        src: haproxy.cfg.j2
        dest: "{{ loadbalancer_dir }}/haproxy.cfg"
        mode: '0644'

    # One control plane node at a time: while its load balancer restarts, the VIP fails over to another node.
    - name: Reconcile a healthy load balancer under the API server guard
      guard: apiserver
      when: loadbalancer_is_healthy
      block:
        - name: Reconcile HAProxy and keepalived
          include_tasks: components.yml

    # A load balancer that is down needs no permit, and the other nodes may be waiting for it.
    - name: Repair an unhealthy load balancer without a guard
      guard: none
      when: not loadbalancer_is_healthy
      block:
        - name: Start HAProxy and keepalived
          include_tasks: components.yml
