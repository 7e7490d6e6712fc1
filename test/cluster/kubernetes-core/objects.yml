# k8s and k8s_info. It leaves the cluster as it found it.
- name: Objects
  hosts: all
  gather_facts: false
  vars:
    names: [red, green]
    nested: '{{ names | join("+") }}'
    map: {apiVersion: v1, kind: ConfigMap, metadata: {name: plain, labels: {app: plain}}, data: {a: '1', b: '2'}}
  module_defaults:
    group/kubernetes.core.k8s: {kubeconfig: '{{ kubeconfig }}', namespace: compared}
  tasks:
    - {name: copy the manifest, copy: {src: two.yml, dest: '{{ scratch }}/'}, changed_when: false, no_log: true}
    - {name: create in check mode, kubernetes.core.k8s: {definition: '{{ map }}'}, check_mode: true}
    - {name: create twice, kubernetes.core.k8s: {definition: '{{ map }}'}, loop: [1, 2]}
    - name: patch in check mode, then really
      kubernetes.core.k8s: {kind: ConfigMap, name: plain, definition: {data: {a: '3'}}}
      check_mode: true
      diff: true
      register: patched
    # The diff also has managedFields if the clock's second has changed since the object was created.
    - debug: {msg: ['{{ patched.diff.before.data }}', '{{ patched.diff.after.data }}']}
    - {name: patch, kubernetes.core.k8s: {kind: ConfigMap, name: plain, definition: {data: {a: '3', b: null}}}}
    - {name: replace, kubernetes.core.k8s: {definition: '{{ map }}', force: true, hidden_fields: [metadata.managedFields]}}
    - {name: patch what is missing, kubernetes.core.k8s: {kind: ConfigMap, name: missing, state: patched}}
    - name: client-side apply removes a key
      kubernetes.core.k8s: {apply: true, kind: ConfigMap, name: applied, definition: {data: '{{ item }}'}}
      loop: [{a: '1', b: '2'}, {a: '1'}, {a: '1'}]
    - name: server-side apply conflicts
      kubernetes.core.k8s:
        apply: true
        server_side_apply: {field_manager: test, force_conflicts: '{{ item }}'}
        definition: '{{ map | combine({"data": {"a": "4"}}) }}'
      loop: [false, true]
      ignore_errors: true
    - {name: src, kubernetes.core.k8s: {src: '{{ "two.yml" if ansible_connection == "local" else scratch ~ "/two.yml" }}'}}
    - {name: YAML text, kubernetes.core.k8s: {definition: '{{ lookup("file", "two.yml") }}'}}
    - name: templates
      kubernetes.core.k8s:
        template: [maps.j2, {path: brackets.j2, variable_start_string: '[[', variable_end_string: ']]'}]
    - {name: one template, kubernetes.core.k8s: {template: maps.j2}}
    - {name: a missing template, kubernetes.core.k8s: {template: missing.j2}, ignore_errors: true}
    - {name: an invalid object, kubernetes.core.k8s: {kind: ConfigMap, name: Not_Valid}, register: invalid, ignore_errors: true}
    - debug: {var: invalid.msg}
    - {name: an unknown kind, kubernetes.core.k8s: {kind: Nothing, name: a}, ignore_errors: true}
    - name: info
      kubernetes.core.k8s_info: '{{ item }}'
      loop:
        - {kind: ConfigMap, name: plain}
        - {kind: cm, label_selectors: [from=template], field_selectors: [metadata.name!=red]}
        - {kind: Secret, name: missing}
        - {kind: Nothing}
    - name: the kubeconfig from the environment, and inline
      module_defaults: {group/kubernetes.core.k8s: {namespace: compared}}
      block:
        - {kubernetes.core.k8s_info: {kind: Secret, name: second}, environment: {K8S_AUTH_KUBECONFIG: '{{ kubeconfig }}'}}
        - {kubernetes.core.k8s_info: {kind: Secret, name: second, kubeconfig: '{{ lookup("file", own_kubeconfig) | from_yaml }}'}}
    - name: a short name with the collections keyword
      collections: [kubernetes.core]
      k8s: {kind: ConfigMap, name: plain, definition: {data: {c: '5'}}}
    - {name: delete in check mode, kubernetes.core.k8s: {kind: ConfigMap, name: plain, state: absent}, check_mode: true}
    - {name: delete twice, kubernetes.core.k8s: {kind: ConfigMap, name: plain, state: absent, wait: true, wait_sleep: 1}, loop: [1, 2]}
    - {name: delete by label, kubernetes.core.k8s: {kind: ConfigMap, label_selectors: [from=template], state: absent}}
    - name: delete a list
      kubernetes.core.k8s:
        state: absent
        definition:
          - {kind: Secret, metadata: {name: second}}
          - {kind: ConfigMap, metadata: {name: first}}
          - {kind: ConfigMap, metadata: {name: applied}}
          - {kind: ConfigMap, metadata: {name: brackets}}
