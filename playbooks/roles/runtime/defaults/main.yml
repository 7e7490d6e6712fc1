# Whether packages whose upgrade restarts containers are held (dpkg's hold, dnf's excludepkgs).
runtime_hold: true

# With `http`, Docker is configured to treat the registry as insecure.
runtime_registry_scheme: "{{ 'https' if kube_defaults | int >= 2 or runtime_has_platform and registry == registry_endpoint else 'http' }}"
# With kube_defaults 1, an image that has the CNI plugins in /usr/lib/cni.
runtime_cni_image: "{{ registry }}/root/cni-plugins:1.1.1"
runtime_cni_dir: /opt/cni/bin
