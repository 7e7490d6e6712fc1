- name: Check that the nodes have enough memory for Envoy
  include_role:
    name: platform
    tasks_from: check-memory
  vars:
    platform_memory_request: { what: Envoy, memory: "{{ ingress_memory }}", nodes: "{{ ingress_hosts | length }}" }

- name: Set up the platform CA
  include_role:
    name: platform
    tasks_from: ca

- name: Maintain the ingress certificates on the controller
  delegate_to: localhost
  run_once: true
  become: false
  block:
    # With an unusable certificate, Contour stops serving all sites.
    - name: Check that ingress_certificate has not expired and matches its key
      guard: none
      shell: |
        openssl x509 -noout -checkend 0 -in {{ ingress_certificate | quote }} >&2 || exit
        [ "$(openssl x509 -noout -pubkey -in {{ ingress_certificate | quote }})" = "$(openssl pkey -pubout -passin pass: -in {{ ingress_key | quote }})" ] && exit
        echo 'ingress_key is not the key of ingress_certificate' >&2
        exit 1
      changed_when: false
      check_mode: false
      when: ingress_certificate != ''

    - name: Create the ingress PKI directory
      file:
        path: "{{ ingress_pki }}"
        state: directory
        mode: '0700'

    - name: Create the CA for Contour and Envoy
      certificate:
        ca: true
        path: "{{ ingress_pki }}/ca.crt"
        key_path: "{{ ingress_pki }}/ca.key"
        common_name: contour-ca
        days: 3650
        renew_days: 365

    - name: Issue the ingress certificates
      certificate:
        path: "{{ ingress_pki }}/{{ item.file }}.crt"
        key_path: "{{ ingress_pki }}/{{ item.file }}.key"
        common_name: "{{ item.file }}"
        subject_alt_names: "{{ item.names }}"
        usages: ["{{ item.usage }}"]
        ca_cert: "{{ item.authority }}.crt"
        ca_key: "{{ item.authority }}.key"
        days: "{{ ingress_days }}"
        renew_days: "{{ ingress_renew_days }}"
      loop: "{{ ingress_leaf_certificates }}"
      loop_control:
        label: "{{ item.file }}"

- name: Fetch Contour's CRDs
  delegate_to: "{{ cluster_master }}"
  run_once: true
  when: kube_needs_contour_crds
  block:
    - name: Download Contour's CRDs
      import_role:
        name: artifacts
        tasks_from: file
      vars:
        artifacts_file: contour-crds
        artifacts_version: "{{ kube_versions.contour }}"

    # In check mode a new file has not been downloaded.
    - name: Read Contour's CRDs
      slurp:
        src: "{{ artifacts_downloaded.path }}/contour-crds"
      register: ingress_crds
      when: not (ansible_check_mode and artifacts_downloaded is changed)

- name: Apply the ingress controller
  k8s_set:
    name: platform-ingress
    namespace: kplay-ingress
    template: >-
      {{ ['certificates.yaml.j2'] + ([ingress_controller] if ingress_controller
      else ['definitions.yaml.j2', 'contour.yaml.j2', 'envoy.yaml.j2']) }}
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
  when: not kube_needs_contour_crds or ingress_crds is not skipped

- name: Check that MetalLB has assigned the ingress address
  delegate_to: "{{ cluster_master }}"
  run_once: true
  when: ingress_uses_metallb and kube_has_contour and not ansible_check_mode
  block:
    - name: Wait until Envoy's Service has its address
      k8s_info:
        kind: Service
        name: envoy
        namespace: kplay-ingress
      register: ingress_service
      until: ingress_address in ingress_service.resources[0].status.loadBalancer.ingress | default([]) | map(attribute='ip')
      retries: 60
      delay: 1
  rescue:
    - name: Report that the ingress has no address
      fail:
        msg: >-
          MetalLB has not assigned {{ ingress_address }} to the Service kplay-ingress/envoy. Run site.yaml if metallb_addresses has changed.
          If another Service has the address, choose a free one. `kubectl describe service -n kplay-ingress envoy` shows the cause
