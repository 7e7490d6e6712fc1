# Renews expiring or expired certificates, renews all certificates, or rotates the CAs without downtime.
#   kplay run renew.yaml                         those with fewer than pki_renew_days left
#   kplay run renew.yaml -e renew=all            all certificates
#   kplay run renew.yaml -e renew=authorities    rotate the CAs and reissue all certificates
- name: Prepare the renewal
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    # In an adopted cluster, kubelets and joining hosts get the CA through mechanisms that kplay does not manage.
    - name: Check that the CAs to rotate are not those of an adopted cluster
      assert:
        that: renew | default('') != 'authorities' or kube_pattern | default('') != 'adopted'
        fail_msg: >-
          kplay cannot rotate the CAs of an adopted cluster. To renew the certificates that they have issued, use -e
          renew=all. Nothing was changed.

    - name: Create the new CAs and trust them beside the old ones
      include_role:
        name: pki
        tasks_from: rotate-ca
      vars:
        pki_step: trusted
      when: renew | default('') == 'authorities'

    - name: Check whether a CA rotation is in progress
      include_role:
        name: pki
        tasks_from: rotation-state

- import_playbook: renew-hosts.yaml
  vars: &vars
    pki_all: "{{ renew | default('') == 'all' }}"
    pki_foreign: "{{ 'replace' if renew_is_rotating else 'refuse' }}"

- name: Rotate the service account key
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Sign service account tokens with the new key
      include_role:
        name: pki
        tasks_from: rotate-ca
      vars:
        pki_step: tokens
      when: renew_is_rotating and not renew_token_key_rotated

- import_playbook: renew-hosts.yaml
  when: renew_is_rotating and renew_has_next_ca
  vars: *vars

# Pods read the CA bundle only at startup. The restart also gives them tokens that the new key has signed.
- name: Switch to the new CAs
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Switch the cluster to the new CAs
      when: renew_is_rotating and renew_has_next_ca
      block:
        - name: Restart the workloads so that they trust both CAs
          include_role:
            name: pki
            tasks_from: restart-workloads

        - name: Sign certificates with the new CAs
          include_role:
            name: pki
            tasks_from: rotate-ca
          vars:
            pki_step: sign

- import_playbook: renew-hosts.yaml
  when: renew_is_rotating
  vars: *vars

- name: Remove the old CAs
  hosts: etcds:masters:nodes
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Remove the old CAs from the trust bundles
      include_role:
        name: pki
        tasks_from: rotate-ca
      vars:
        pki_step: forgotten
      when: renew_is_rotating

- import_playbook: renew-hosts.yaml
  when: renew_is_rotating
  vars: *vars

- name: Finish the renewal
  hosts: etcds:masters:nodes
  gather_facts: false
  tasks:
    - name: Mark the CA rotation as finished
      include_role:
        name: pki
        tasks_from: rotate-ca
      vars:
        pki_step: done
      when: renew_is_rotating
