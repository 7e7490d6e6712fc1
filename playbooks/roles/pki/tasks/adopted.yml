# Sets pki_due to the certificates and kubeconfigs that expire soon. Only those are reissued, with the same subjects and SANs.
- name: Find the certificates and the kubeconfigs that embed one
  find:
    paths: ["{{ pki_hosts_dir }}", "{{ pki_config_dir }}"]
    patterns: ['*.crt', admin.conf, super-admin.conf, controller-manager.conf, scheduler.conf]
    contains: '.*(BEGIN CERTIFICATE|client-certificate-data:)'
    recurse: true
  register: pki_files
  check_mode: false

- name: Read the subjects and expiry dates of the certificates
  certificate_info:
    paths: "{{ pki_files.files | map(attribute='path') | unique | list }}"
  register: pki_found
  check_mode: false

- name: Record the certificates that are due for renewal
  set_fact:
    pki_due: >-
      {{ pki_found.certificates | kplay.cluster.due_certificates(pki_days - 1 if pki_all else pki_renew_days, pki_hosts_dir, pki_cas) }}
