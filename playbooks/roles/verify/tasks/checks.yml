# Each check runs even if an earlier one has failed. Those that are retried wait for kube-proxy, CoreDNS or a controller to catch up.
- name: Check the cluster
  ignore_errors: true
  block:
    - name: Run a command in each pod
      shell: "{{ verify_command }} exec {{ item.metadata.name }} -c web -- true"
      loop: "{{ verify_pods }}"
      loop_control: &by_node
        label: "{{ item.spec.nodeName }}"
      register: verify_exec
      changed_when: false

    - name: Read the log of each pod
      shell: "{{ verify_command }} logs {{ item.metadata.name }} -c web | grep -m 1 'Started HTTP server'"
      loop: "{{ verify_pods }}"
      loop_control: *by_node
      register: verify_logs
      changed_when: false

    - name: Read a ConfigMap volume
      shell: "{{ verify_command }} exec {{ verify_first }} -c web -- grep -x mounted /mnt/text/text"
      register: verify_mounted
      changed_when: false

    - name: Send full-size packets from each pod to all others
      shell: >-
        {{ verify_command }} exec {{ item.metadata.name }} -c web -- sh -c {{ lookup('file', 'traffic.sh') | quote }} sh
        {% for pod, ip in verify_pods | subelements('status.podIPs') %}{{ pod.spec.nodeName | quote }} {{ ip.ip | quote }} {% endfor %}
      loop: "{{ verify_pods }}"
      loop_control: *by_node
      register: verify_traffic
      changed_when: false

    - name: Request a Service from each pod
      shell: >-
        {{ verify_command }} exec {{ item.0.metadata.name }} -c web -- curl --silent --show-error --globoff --fail --max-time 2
        {{ ('http://' ~ ('[' ~ item.1 ~ ']' if ':' in item.1 else item.1) ~ '/hostname') | quote }}
      loop: "{{ verify_pods | product(verify_addresses) }}"
      loop_control:
        label: "{{ item.0.spec.nodeName }} {{ item.1 }}"
      register: verify_service
      until: verify_service is succeeded
      retries: 3
      delay: 1
      changed_when: false

    - name: Resolve a Service's name in each pod
      shell: >-
        {{ verify_command }} exec {{ item.metadata.name }} -c web -- dig +short +search +time=2 +tries=1 web | grep -Fx {{ verify_addresses[0] | quote }}
      loop: "{{ verify_pods }}"
      loop_control: *by_node
      register: verify_dns
      until: verify_dns is succeeded
      retries: 3
      delay: 1
      changed_when: false

    # In an air gap the host cannot resolve it.
    - name: Check whether the host resolves the external name
      command: timeout 3 getent ahostsv4 {{ verify_external_name | quote }}
      register: verify_on_host
      changed_when: false
      failed_when: false
      when: verify_external_name != ''

    - name: Resolve an external name in a pod
      shell: "{{ verify_command }} exec {{ verify_first }} -c web -- dig +short +time=3 {{ verify_external_name | quote }} | grep -E '^[0-9.]+$'"
      register: verify_external_dns
      changed_when: false
      when: verify_on_host.rc | default(1) == 0

    - name: Write to a persistent volume
      k8s:
        template: volume.yaml.j2
        wait: true
        wait_sleep: 1
        wait_timeout: 120
      register: verify_volume
      changed_when: false
      when: verify_class != ''

    - name: Register a webhook that denies ConfigMaps in the test namespace
      k8s:
        template: webhook.yaml.j2
      changed_when: false

    - name: Check that the API server reaches the webhook
      shell: "{{ verify_command }} create configmap denied --dry-run=server 2>&1 | grep 'verify.kplay.dev. denied the request'"
      register: verify_webhook
      until: verify_webhook is succeeded
      retries: 5
      delay: 1
      changed_when: false

    - name: Apply a NetworkPolicy that denies all ingress in the test namespace
      k8s:
        definition:
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: { name: deny-all, namespace: "{{ verify_namespace }}" }
          spec: { podSelector: {}, policyTypes: [Ingress] }
      changed_when: false

    # The pods reached each other above. A policy does not separate a pod from itself.
    - name: Check that the NetworkPolicy is enforced on each node
      shell: >-
        {{ verify_command }} exec {{ verify_pods[verify_index - 1].metadata.name }} -c web --
        sh -c '! curl --silent --max-time 1 --output /dev/null "http://$1:8080/" || { echo "$1 is still reachable" >&2; exit 1; }'
        sh {{ item.status.podIP | quote }}
      loop: "{{ verify_pods }}"
      loop_control:
        label: "{{ item.spec.nodeName }}"
        index_var: verify_index
      register: verify_policy
      until: verify_policy is succeeded
      retries: 20
      delay: 1
      changed_when: false
