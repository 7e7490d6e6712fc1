# Installs a cluster on bare hosts, or reconciles an existing one: every layer of k8s.yaml, in order.
- import_playbook: k8s.yaml
