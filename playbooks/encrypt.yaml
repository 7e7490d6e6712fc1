# Enables encryption at rest for Secrets, in etcd and in later snapshots (docs/guides/certificates.md). Each API server
# is restarted twice, one at a time.
#   kplay run encrypt.yaml
- name: Create the encryption key
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  roles:
    - cluster
  tasks:
    - name: Check that the run includes every API server
      assert:
        that: ansible_play_hosts is superset(groups['masters']) and kube_pattern != 'adopted'
        fail_msg: >-
          encrypt.yaml must reconfigure every API server. Run it without --limit, on a cluster that kplay has installed
          and not adopted. Nothing was changed.
        quiet: true
      run_once: true

    - name: Check the cluster's CAs and certificates
      include_role:
        name: pki

    - name: Generate the encryption key on the controller
      import_role:
        name: pki
        tasks_from: encryption-key

- name: Enable decryption on the API servers
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  roles:
    - pki
    - masters

- name: Enable encryption on the API servers
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - name: Record that all API servers can decrypt Secrets
      copy:
        content: ''
        dest: "{{ pki_dir }}/encryption/read-by-all"
        mode: '0600'
      delegate_to: localhost
      become: false
      run_once: true
      when: not ansible_check_mode
  roles:
    - pki
    - masters

- name: Encrypt the existing Secrets
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  run_once: true
  guard: none
  roles:
    - cluster
  tasks:
    # The API server rewrites only Secrets that are stored unencrypted. The others keep their resourceVersion and trigger no watch event.
    - name: Rewrite every Secret to encrypt it
      shell: |
        set -e
        {% if kube_upstream %}
        kubectl() { /opt/kplay/kubectl-{{ kube_version }}/kubectl --kubeconfig={{ kube_dir }}/admin.conf "$@"; }
        {% else %}
        kubectl() { docker run --rm -i --log-driver=none --network=host -v {{ kube_dir }}/admin.conf:/admin.conf:ro {{ kube_image }} kubectl --kubeconfig=/admin.conf "$@"; }
        {% endif %}
        versions() { kubectl get secrets -A -o jsonpath='{.items[*].metadata.resourceVersion}'; }
        before=$(versions)
        [ -n "$before" ] || exit 0
        kubectl get secrets -A -o json --show-managed-fields | kubectl replace --validate=false -f - >/dev/null
        [ "$(versions)" = "$before" ] || echo written
      register: encrypt_written
      changed_when: encrypt_written.stdout != ''
      # A Secret may be changed or deleted between the read and the write.
      until: encrypt_written is succeeded
      retries: 5
      delay: 2
