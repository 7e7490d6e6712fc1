# With unicast VRRP, a new control plane node receives advertisements only from peers that list it, and would otherwise claim the VIP too.
# A reload does not move the VIP.
- name: Add the new VRRP peers to keepalived
  when: "'keepalived' not in kube_unmanaged_components and loadbalancer_unicast | bool"
  guard: none
  block:
    - name: Configure keepalived
      import_tasks: keepalived-conf.yml

    - name: Reload keepalived
      shell: |
        {{ lookup('template', role_path ~ '/../component/templates/own-pids.sh.j2') }}
        all=$(own keepalived | xargs)
        for pid in $all; do
          case " $all " in *" $(awk '/^PPid:/ { print $2 }' "/proc/$pid/status") "*) ;; *) kill -HUP "$pid" ;; esac
        done
      changed_when: loadbalancer_configured is changed
