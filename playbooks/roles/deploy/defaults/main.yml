state: present
# The percentage of requests that the version gets.
weight: 100
# Confirms that state=absent deletes the application's volumes.
with_data: false
deploy_by: "{{ lookup('env', 'SUDO_USER') | default(lookup('env', 'USER'), true) | default('kplay', true) }}"
# Seconds that the replicas of a version may take to become ready.
deploy_timeout: 300
# Commands on the controller.
deploy_kustomize: [kustomize, build]
deploy_helm: [helm]
