# Certificates before they end, and after; all of them; or the authorities that sign them, while nobody notices.
#   kplay run renew.yaml                         those with fewer than pki_renew_days left
#   kplay run renew.yaml -e renew=all            every one
#   kplay run renew.yaml -e renew=authorities    new authorities, and every one by them
- name: trust new authorities beside the old ones
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    # Kubelets and hosts that join have their own ways to know them there.
    - name: refuse to change authorities that somebody else has set up
      assert:
        that: renew | default('') != 'authorities' or kube_pattern | default('') != 'adopted'
        fail_msg: "kplay does not change the authorities of a cluster that it has adopted; renew=all renews what they have issued. Nothing was changed"

    - name: make them, and trust both
      include_role:
        name: pki
        tasks_from: rotate-ca
      vars:
        pki_step: trusted
      when: renew | default('') == 'authorities'

    - name: know whether authorities change
      include_role:
        name: pki
        tasks_from: rotation-state

- import_playbook: renew-hosts.yaml
  vars: &vars
    pki_all: "{{ renew | default('') == 'all' }}"
    pki_foreign: "{{ 'replace' if renew_is_rotating else 'refuse' }}"

- name: let the new key sign the tokens of service accounts
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: take over
      include_role:
        name: pki
        tasks_from: rotate-ca
      vars:
        pki_step: tokens
      when: renew_is_rotating and not renew_token_key_rotated

- import_playbook: renew-hosts.yaml
  when: renew_is_rotating and renew_has_next_ca
  vars: *vars

# Pods read at their start whom to trust, and get a token by the new key.
- name: let the new authorities sign
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: take over
      when: renew_is_rotating and renew_has_next_ca
      block:
        - name: have everything in the cluster trust both
          include_role:
            name: pki
            tasks_from: restart-workloads

        - name: let the new ones sign
          include_role:
            name: pki
            tasks_from: rotate-ca
          vars:
            pki_step: sign

- import_playbook: renew-hosts.yaml
  when: renew_is_rotating
  vars: *vars

- name: forget the old authorities
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: trust the new ones only
      include_role:
        name: pki
        tasks_from: rotate-ca
      vars:
        pki_step: forgotten
      when: renew_is_rotating

- import_playbook: renew-hosts.yaml
  when: renew_is_rotating
  vars: *vars

- name: know that it is done
  hosts: etcds:masters:nodes
  gather_facts: false
  tasks:
    - name: all is as ever
      include_role:
        name: pki
        tasks_from: rotate-ca
      vars:
        pki_step: done
      when: renew_is_rotating
