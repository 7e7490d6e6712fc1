# Whether packages whose upgrade restarts containers are held (dpkg's hold, dnf's excludepkgs).
runtime_hold: true

# An inventory without one may have a registry_address or registry_mirrors that mean something of its own.
runtime_has_platform: "{{ platform_secret | default('') != '' }}"
# `http`: Docker is told that the registry has no TLS.
runtime_registry_scheme: "{{ 'https' if kube_defaults | int >= 2 or runtime_has_platform and registry == registry_endpoint else 'http' }}"
# With kube_defaults 1, an image that has the CNI plugins in /usr/lib/cni.
runtime_cni_image: "{{ registry }}/root/cni-plugins:1.1.1"
runtime_cni_dir: /opt/cni/bin
