# `+=` keeps the devices that other files list.
- name: Keep NetworkManager off the pod network's interfaces
  copy:
    dest: /etc/NetworkManager/conf.d/zz-kplay.conf
    content: |
      # Written by kplay.
      [keyfile]
      unmanaged-devices+=interface-name:cni0;interface-name:flannel.*;interface-name:veth*{{ ';interface-name:cilium_*;interface-name:lxc*' if kube_has_cilium else '' }}
    mode: '0644'
  register: host_unmanaged

# A reload reads the configuration and leaves connections up.
- name: Reload NetworkManager's configuration
  shell: "! systemctl is-active --quiet NetworkManager || systemctl reload NetworkManager"
  when: host_unmanaged is changed

- name: Warn about nm-cloud-setup
  debug:
    msg: >-
      nm-cloud-setup is enabled on {{ inventory_hostname }}, and its routing rules can bypass the pod network. Unless the host needs it for secondary
      addresses, run `systemctl disable nm-cloud-setup.service nm-cloud-setup.timer` there and reboot.
  when: "'network nm-cloud-setup' in host_probe.stdout_lines"
