# Pulling takes most of a new host's setup time, so it runs in the background during the bootstrap. A task that needs an image waits for
# this pull, or pulls what is missing.
- name: Start pulling the host's images in the background
  guard: none
  shell: |
    touch {{ runtime_mark }}
    set -- {{ runtime_images | join(' ') }}
    setsid sh -c 'for image; do {{ runtime_pull }} "$image"; done' sh "$@" </dev/null >/dev/null 2>&1 &
  args:
    creates: "{{ runtime_mark }}"
  changed_when: false
  vars:
    runtime_pull: "{{ 'ctr --namespace k8s.io images pull --hosts-dir /etc/containerd/certs.d' if kube_runs_pods else 'docker pull --quiet' }}"
    runtime_balancers: "{{ [loadbalancer_haproxy_image, loadbalancer_keepalived_image] if inventory_hostname in groups['masters'] | default([]) else [] }}"
    runtime_images: "{{ runtime_balancers + [kube_images['kube-proxy'], flannel_image] }}"
    # Once per boot and set of images.
    runtime_mark: /run/kplay.pulls.{{ runtime_images | join(' ') | hash('sha1') }}
