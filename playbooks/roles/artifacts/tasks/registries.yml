# containerd reads these files at each pull.
- name: Configure containerd's registry mirrors and CA
  containerd_hosts:
    images: "{{ artifacts_images }}"
    except: "{{ artifacts_other_registries }}"
    sources: "{{ artifacts_sources }}"
  when: kube_upstream | bool
