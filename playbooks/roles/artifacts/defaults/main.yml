# One URL prefix for all upstream hosts, and prefixes for individual hosts, which take precedence (docs/guides/mirrors-and-proxies.md).
artifact_mirror: ''
artifact_mirrors: {}
# A PEM file on the controller, trusted beside the system's CAs.
artifact_ca: ''
# {registry.example.com: {username: NAME, password: PASSWORD}}
artifact_logins: {}
artifact_proxy: ''
artifact_no_proxy: []
# A directory on the controller that `kplay bundle` wrote (docs/guides/offline-installation.md).
artifact_bundle: ''

# The artifacts that are locked, checked and bundled.
artifacts_images: "{{ kube_needed_images | default(kube_upstream_images.values() | list) }}"
artifacts_files: >-
  {{ ['containerd', 'runc', 'crictl', 'cni-plugins', 'kubelet', 'kubectl']
  + (['cilium-chart'] if kube_has_cilium else []) + (['metallb-manifest'] if kube_has_metallb else []) + (['helm'] if kube_needs_helm else [])
  + (['contour-crds'] if kube_needs_contour_crds else []) }}
