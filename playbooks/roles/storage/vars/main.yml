storage_is_managed: "{{ ceph_hosts != [] }}"
storage_addresses: "{{ ceph_addresses.split(',') if storage_is_managed else storage_monitors }}"

storage_given_users: "{{ storage_keyring | regex_findall('(?m)^\\s*\\[client[.]([\\w.-]+)\\]') }}"
storage_given_keys: "{{ storage_keyring | regex_findall('(?m)^\\s*key\\s*=\\s*(\\S+)') }}"
# Each node has its own Ceph user, so that it can be fenced individually.
storage_user: "{{ 'node.' ~ node_name if storage_is_managed else storage_given_users[0] }}"
storage_rbd_user: "{{ 'csi' if storage_is_managed else storage_given_users[0] }}"
# By user. In check mode the keys of new users do not exist.
storage_keys: >-
  {{ ceph_current_users | default([]) | items2dict(key_name='entity', value_name='key') if storage_is_managed
  else {'client.' ~ storage_given_users[0]: storage_given_keys[0]} }}
storage_key: "{{ storage_keys['client.' ~ storage_user] | default('') }}"
# The flag p allows setting quotas.
storage_node_caps: { mon: allow r fsname=cephfs, mds: allow rwp fsname=cephfs, osd: allow rw tag cephfs data=cephfs }
storage_rbd_caps: { mon: profile rbd, mgr: "profile rbd pool={{ storage_rbd_pool }}", osd: "profile rbd pool={{ storage_rbd_pool }}" }

# With this taint Kubernetes deletes a Node's pods without confirmation from its kubelet.
storage_taint: { key: node.kubernetes.io/out-of-service, value: fenced, effect: NoExecute }

# Derived from storage-classes.yml.
storage_existing_classes: "{{ storage_classes_found.resources | map(attribute='metadata.name') | list }}"
# For fence.yml. The host may no longer be in the inventory.
storage_lost_node: "{{ hostvars[storage_lost].node_name | default(storage_lost) }}"
