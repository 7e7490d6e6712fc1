state: present
# Percent of the requests that the version gets.
weight: 100
# Consent that state=absent deletes the application's volumes.
with_data: false
deploy_by: "{{ lookup('env', 'SUDO_USER') | default(lookup('env', 'USER'), true) | default('kplay', true) }}"
# Seconds that the copies of a version may take to get ready.
deploy_timeout: 300
# Programs of the controller.
deploy_kustomize: [kustomize, build]
deploy_helm: [helm]
