# The directories on the hosts for kubeconfigs and certificates.
pki_config_dir: "{{ kube_dir }}"
pki_hosts_dir: "{{ pki_config_dir }}/pki"

# The validity of CAs and certificates in days, and the remaining days below which they are renewed.
pki_ca_days: 3650
pki_ca_renew_days: 365
pki_days: 365
pki_renew_days: 90
# Renew every certificate that was not issued today.
pki_all: false
# ECDSA-P256 or RSA-2048, for new keys. CAs keep their keys.
pki_key_type: ECDSA-P256

# What to do if a host has certificates from another CA, as when this controller lacks the cluster's pki_dir: `refuse`,
# or `replace` all of them.
pki_foreign: refuse

# Additional SANs of the API server's certificate.
pki_apiserver_names: []
