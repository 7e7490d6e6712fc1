# needrestart restarts every service that has loaded an upgraded library, which the next tasks can trigger too.
- name: Check whether needrestart is installed
  stat:
    path: /etc/needrestart/conf.d
  register: runtime_needrestart

- name: Exclude the container runtime and the cluster components from needrestart
  copy:
    dest: /etc/needrestart/conf.d/kplay.conf
    content: |
      # Written by kplay.
      $nrconf{override_rc}{qr(^(docker|containerd|etcd|kube|flannel|haproxy|keepalived))} = 0;
    mode: '0644'
  when: runtime_needrestart.stat.exists
