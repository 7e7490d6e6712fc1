# New authorities, and the key of service accounts' tokens, take over from the old ones in steps (pki_step), each of which the hosts follow before the next
# one: both are `trusted`, the new key signs `tokens`, the new authorities `sign`, the old ones are `forgotten`. Each step begins with what the one before it has left, so a run that was cut off goes on.
- name: know what the cluster is called
  include_tasks: cluster-name.yml
  when: cluster_pki_name is not defined

- name: change the authorities on the controller
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: make a folder for new ones
      file:
        path: "{{ pki_dir }}/next/etcd"
        state: directory
        mode: '0700'
      when: pki_step == 'trusted' and not pki_is_rotating

    - name: make new ones
      certificate:
        ca: true
        path: "{{ pki_dir }}/next/{{ item.file }}.crt"
        key_path: "{{ pki_dir }}/next/{{ item.file }}.key"
        common_name: "{{ item.common_name }}"
        days: "{{ pki_ca_days }}"
        renew_days: "{{ pki_ca_renew_days }}"
      loop: "{{ pki_cas }}"
      loop_control:
        label: "{{ item.common_name }}"
      when: pki_step == 'trusted' and not pki_is_rotating

    - name: make a new key for tokens
      key_pair:
        path: "{{ pki_dir }}/next/sa.key"
        public_path: "{{ pki_dir }}/next/sa.pub"
      when: pki_step == 'trusted' and not pki_is_rotating

    - name: "{{ {'trusted': 'trust both', 'tokens': 'let the new key sign tokens', 'sign': 'let the new ones sign', 'forgotten': 'trust the new ones only', 'done': 'all is as ever'}[pki_step] }}"
      guard: none
      script: rotate-ca.sh {{ pki_step }} {{ pki_dir | quote }} {{ pki_cas | map(attribute='file') | join(' ') }}
      register: pki_rotation
      changed_when: pki_rotation.stdout != ''
