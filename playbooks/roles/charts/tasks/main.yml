- name: Find a healthy API server
  include_role:
    name: cluster
    tasks_from: api

# The loops are over names and positions, because a loop's items are printed and the releases have secret values.
- name: Manage the releases from one control plane node
  delegate_to: "{{ cluster_master }}"
  run_once: true
  block:
    - name: Install Helm
      import_role:
        name: artifacts
        tasks_from: helm

    - name: Download the charts
      artifact_chart:
        releases: "{{ platform_charts }}"
        sources: "{{ artifacts_sources }}"
      register: charts_downloaded

    - name: Compare the releases with the cluster
      helm_diff:
        releases: "{{ platform_charts }}"
        archives: "{{ charts_downloaded.archives }}"
        helm: "{{ artifacts_helm.path }}/helm"
        timeout: "{{ platform_timeout | int }}"
      register: charts_compared

    # First, because a renamed release cannot take over the objects of the previous one.
    - name: Uninstall the releases that are no longer listed
      helm_uninstall:
        name: "{{ item.name }}"
        namespace: "{{ item.namespace }}"
        helm: "{{ artifacts_helm.path }}/helm"
        timeout: "{{ platform_timeout | int }}"
      loop: "{{ charts_compared.uninstall }}"
      loop_control:
        label: "{{ item.namespace }}/{{ item.name }}"

    # A task for each, because a loop continues after a failure and a release may need the one before it.
    - name: Install or upgrade the releases that differ
      include_tasks: apply.yml
      loop: "{{ charts_compared.apply }}"
      loop_control:
        loop_var: charts_step
        label: "{{ charts_step.namespace }}/{{ charts_step.name }}"
