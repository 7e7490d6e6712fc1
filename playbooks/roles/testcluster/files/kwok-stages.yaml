# How simulated nodes and pods behave: https://kwok.sigs.k8s.io/docs/user/stages-configuration/
# kwok has no stages built in, and its image has none. The templates are Go's, for kwok to render. Leases keep the nodes alive.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata: {name: node-becomes-ready}
spec:
  resourceRef: {apiGroup: v1, kind: Node}
  selector:
    matchExpressions:
      - {key: '.status.conditions[]? | select(.type == "Ready").status', operator: NotIn, values: ['True']}
  next:
    statusTemplate: |
      phase: Running
      nodeInfo: {operatingSystem: linux, architecture: amd64, kubeletVersion: kwok-{{ Version }}}
      conditions:
      {{ range NodeConditions }}
        - {{ merge (dict "lastHeartbeatTime" Now "lastTransitionTime" Now) . | toJson }}
      {{ end }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata: {name: pod-starts}
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
      - {key: .status.phase, operator: In, values: [Pending]}
      - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
  next:
    statusTemplate: |
      {{ $running := dict "running" (dict "startedAt" Now) }}
      {{ $done := dict "terminated" (dict "exitCode" 0 "reason" "Completed" "startedAt" Now "finishedAt" Now) }}
      {{ $conditions := list "Initialized" "ContainersReady" "Ready" }}
      {{ range .spec.readinessGates }}{{ $conditions = append $conditions .conditionType }}{{ end }}
      phase: Running
      startTime: {{ Now | toJson }}
      {{ with PodIPsWith .spec.nodeName (default false .spec.hostNetwork) .metadata.uid .metadata.name .metadata.namespace }}
      podIP: {{ first . | toJson }}
      {{ end }}
      conditions:
      {{ range $conditions }}
        - {{ dict "type" . "status" "True" "lastTransitionTime" Now | toJson }}
      {{ end }}
      initContainerStatuses:
      {{ range .spec.initContainers }}
        {{ $isSidecar := eq (toString .restartPolicy) "Always" }}
        - {{ dict "name" .name "image" .image "ready" true "started" $isSidecar "state" (ternary $running $done $isSidecar) | toJson }}
      {{ end }}
      containerStatuses:
      {{ range .spec.containers }}
        - {{ dict "name" .name "image" .image "ready" true "started" true "state" $running | toJson }}
      {{ end }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata: {name: pod-of-a-job-succeeds}
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions:
      - {key: '.metadata.ownerReferences[]?.kind', operator: In, values: [Job]}
      - {key: .status.phase, operator: In, values: [Running]}
      - {key: .metadata.deletionTimestamp, operator: DoesNotExist}
  next:
    statusTemplate: |
      {{ $done := dict "terminated" (dict "exitCode" 0 "reason" "Completed" "startedAt" .status.startTime "finishedAt" Now) }}
      phase: Succeeded
      containerStatuses:
      {{ range .spec.containers }}
        - {{ dict "name" .name "image" .image "ready" false "started" false "state" $done | toJson }}
      {{ end }}
---
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata: {name: deleted-pod-is-removed}
spec:
  resourceRef: {apiGroup: v1, kind: Pod}
  selector:
    matchExpressions: [{key: .metadata.deletionTimestamp, operator: Exists}]
  next: {delete: true}
