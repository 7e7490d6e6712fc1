- name: ask for it
  include_role:
    name: smoke
  vars:
    kube_service_cidr: "{{ adopt_apiserver_flags['service-cluster-ip-range'] }}"
    kube_web_image: "{{ adopt_web_image }}"
    kube_web_args: "{{ adopt_web_args }}"

- name: say what to type next
  debug:
    msg: "{{ inventory }} is written. See that nothing changes: kplay run site.yaml -i {{ inventory }} --check --diff"
  run_once: true
