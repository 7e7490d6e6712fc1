platform_known: [registry, storage, ingress, addons, metrics, logs, delivery]
platform_removed_parts: "{{ (remove | default('')).split(',') | select | list }}"
# Parts that this run keeps or removes.
platform_managed_parts: "{{ platform_parts + platform_removed_parts }}"

# securityContext of a container that needs no rights.
platform_security_context:
  runAsNonRoot: true
  runAsUser: 65534
  runAsGroup: 65534
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: { drop: [ALL] }
  seccompProfile: { type: RuntimeDefault }
# topologySpreadConstraints by which the copies of a Deployment keep apart, where they can.
platform_spread:
  - maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
    labelSelector: {}
    matchLabelKeys: [pod-template-hash]
