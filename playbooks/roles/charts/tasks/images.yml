# site.yaml pulls them too. Doing it here lets platform.yaml alone upgrade a release from a bundle.
- name: Validate the releases
  import_tasks: validate.yml

- name: Record the digests of the releases' images in the lock file
  artifact_lock:
    images: "{{ kube_chart_images }}"
    sources: "{{ artifacts_sources }}"
  when: kube_upstream and kube_chart_images | length > 0

- name: Pull the releases' images
  artifact_image:
    name: "{{ item }}"
    pinned: true
    sources: "{{ artifacts_sources }}"
  loop: "{{ kube_chart_images }}"
  when: kube_upstream
