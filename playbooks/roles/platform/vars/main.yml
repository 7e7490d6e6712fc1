platform_removed_parts: "{{ (remove | default('')).split(',') | select | list }}"
# The components that this run installs or removes.
platform_managed_parts: "{{ platform_parts + platform_removed_parts }}"

# The securityContext of an unprivileged container.
platform_security_context:
  runAsNonRoot: true
  runAsUser: 65534
  runAsGroup: 65534
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: { drop: [ALL] }
  seccompProfile: { type: RuntimeDefault }
# The topologySpreadConstraints that spread a Deployment's replicas over nodes where possible.
platform_spread:
  - maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
    labelSelector: {}
    matchLabelKeys: [pod-template-hash]
