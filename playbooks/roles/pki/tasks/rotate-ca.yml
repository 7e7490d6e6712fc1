# Runs one phase (pki_step) of the rotation of the CAs and the service account key. The hosts are updated after each phase: `trusted`
# (trust old and new), `tokens` (the new key signs tokens), `sign` (the new CAs sign), `forgotten` (remove the old CAs), `done`. Each phase
# starts from the files that the previous one left, so an interrupted rotation resumes.
- name: Determine the cluster's name
  include_tasks: cluster-name.yml
  when: cluster_pki_name is not defined

- name: Rotate the CAs on the controller
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: Create the directory for the new CAs
      file:
        path: "{{ pki_dir }}/next/etcd"
        state: directory
        mode: '0700'
      when: pki_step == 'trusted' and not pki_is_rotating

    - name: Create the new CAs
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

    - name: Create the new service account signing key
      key_pair:
        path: "{{ pki_dir }}/next/sa.key"
        public_path: "{{ pki_dir }}/next/sa.pub"
      when: pki_step == 'trusted' and not pki_is_rotating

    - name: >-
        {{ {'trusted': 'Trust both the old and the new CAs', 'tokens': 'Activate the new service account key',
        'sign': 'Activate the new CAs', 'forgotten': 'Stop trusting the old CAs',
        'done': 'Remove the transitional trust bundles'}[pki_step] }}
      guard: none
      script: rotate-ca.sh {{ pki_step }} {{ pki_dir | quote }} {{ pki_cas | map(attribute='file') | join(' ') }}
      register: pki_rotation
      changed_when: pki_rotation.stdout != ''
