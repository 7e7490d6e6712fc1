# From now on etcd, and every snapshot of it, has Secrets only encrypted: docs/guides/certificates.md. Each API server is restarted twice, one at a time.
#   kplay run encrypt.yaml
- name: make a key
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  roles:
    - cluster
  tasks:
    - name: refuse to leave an API server out
      assert:
        that: ansible_play_hosts is superset(groups['masters']) and kube_pattern != 'adopted'
        fail_msg: encrypt.yaml needs all masters, so no --limit, and API servers that kplay has set up. Nothing was changed
        quiet: true
      run_once: true

    - name: be the controller that has the cluster's keys
      include_role:
        name: pki

    - name: make it
      guard: none
      shell: umask 077 && mkdir -p encryption && cd encryption && head -c 32 /dev/urandom | base64 >new && sync new && mv new key
      args:
        chdir: "{{ pki_dir }}"
        creates: encryption/key
      delegate_to: localhost
      become: false
      run_once: true

- name: all API servers can read what is encrypted
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  roles:
    - pki
    - masters

- name: all API servers encrypt what they write
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  pre_tasks:
    - name: know that they may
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

- name: encrypt what was written before
  hosts: masters
  gather_facts: false
  any_errors_fatal: true
  run_once: true
  guard: none
  roles:
    - cluster
  tasks:
    # An API server stores only those anew that it has read unencrypted. The others keep their version, and nobody who watches them is told.
    - name: write each Secret as it is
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
      # One may be changed or deleted between reading and writing.
      until: encrypt_written is succeeded
      retries: 5
      delay: 2
