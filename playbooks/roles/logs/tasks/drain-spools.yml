# The OpenTelemetry Collector cannot read the spools of kube_defaults 1. What is spooled after this check is still in the log files.
- name: Look up the running collectors
  k8s_info:
    kind: Pod
    namespace: "{{ logs_namespace }}"
    label_selectors: [app.kubernetes.io/name=logs-collector]
  register: logs_collectors

- name: Wait until the previous collectors have sent their spools to Kafka
  command:
    argv:
      - /opt/kplay/kubectl-{{ kube_version }}/kubectl
      - --kubeconfig={{ kube_dir }}/admin.conf
      - exec
      - --namespace={{ logs_namespace }}
      - "{{ item.metadata.name }}"
      - --
      - python3
      - -c
      - |
        import sqlite3, sys, time
        batches = lambda: sqlite3.connect("/data/spool.db", timeout=60).execute("select id from batches order by id").fetchall()
        waiting, deadline = set(batches()), time.time() + {{ platform_timeout | int }}
        while waiting.intersection(batches()):
            if time.time() > deadline:
                sys.exit("Its spool has lines that Kafka does not. Restore Kafka, and run again")
            time.sleep(1)
  loop: >-
    {{ logs_collectors.resources | selectattr('spec.containers.0.command', 'defined')
    | selectattr('spec.containers.0.command', 'contains', '/etc/logs/collector.py') | list }}
  loop_control:
    label: "{{ item.spec.nodeName | default(item.metadata.name) }}"
  changed_when: false
