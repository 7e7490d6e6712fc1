- name: Run the smoke test on the adopted cluster
  include_role:
    name: smoke
  vars:
    kube_service_cidr: "{{ adopt_apiserver_flags['service-cluster-ip-range'] }}"
    kube_web_image: "{{ adopt_web_image }}"
    kube_web_args: "{{ adopt_web_args }}"

- name: Report the next step
  debug:
    msg: "Wrote {{ inventory }}. To verify that kplay would change nothing: kplay run site.yaml -i {{ inventory }} --check --diff"
  run_once: true
