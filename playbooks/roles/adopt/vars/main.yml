adopt_file: "{{ inventory if (inventory | string).startswith('/') else lookup('env', 'PWD') ~ '/' ~ inventory }}"
adopt_name: "{{ adopt_file | basename }}"
adopt_manifests_dir: "{{ adopt_file | dirname }}/adopted/{{ adopt_name }}"
adopt_pki: "{{ adopt_file | dirname }}/pki/{{ adopt_name }}"

# The containers in the manifests of the first control plane node and the first etcd member, and their flags by name.
adopt_apiserver: "{{ (lookup('file', adopt_manifests_dir ~ '/' ~ groups['masters'][0] ~ '/kube-apiserver.yaml') | from_yaml).spec.containers[0] }}"
adopt_controllers: "{{ (lookup('file', adopt_manifests_dir ~ '/' ~ groups['masters'][0] ~ '/kube-controller-manager.yaml') | from_yaml).spec.containers[0] }}"
adopt_etcd: "{{ (lookup('file', adopt_manifests_dir ~ '/' ~ groups['etcds'][0] ~ '/etcd.yaml') | from_yaml).spec.containers[0] }}"
adopt_member: "{{ hostvars[groups['etcds'][0]].adopt_unit }}"
adopt_apiserver_flags: "{{ dict((adopt_apiserver.command + adopt_apiserver.args | default([])) | map('regex_findall', adopt_flag) | flatten(levels=1)) }}"
adopt_controllers_flags: "{{ dict((adopt_controllers.command + adopt_controllers.args | default([])) | map('regex_findall', adopt_flag) | flatten(levels=1)) }}"
adopt_etcd_flags: "{{ dict((adopt_etcd.command + adopt_etcd.args | default([])) | map('regex_findall', adopt_flag) | flatten(levels=1)) }}"
adopt_flag: ^--([^=]+)=(.*)$

adopt_kubelet: "{{ adopt_read.results[0].content | b64decode | from_yaml }}"
adopt_kubeconfig: "{{ adopt_read.results[1].content | b64decode | from_yaml }}"
adopt_server: "{{ ((adopt_info.resources | map(attribute='data.kubeconfig') | first | default('{}') | from_yaml).clusters | default(adopt_kubeconfig.clusters))[0].cluster.server }}"
