- name: Build, test and push the image
  block:
    - name: Create a temporary file for the source archive
      tempfile:
        suffix: .tar
      delegate_to: localhost
      become: false
      register: build_archive

    - name: Create a workspace on the build host
      tempfile:
        state: directory
      register: build_workspace

    - name: Archive the commit
      command:
        argv: [git, -C, "{{ source }}", archive, --prefix=source/, "--output={{ build_archive.path }}", "{{ build_commit.stdout }}"]
      delegate_to: localhost
      become: false

    - name: Extract the source on the build host
      unarchive:
        src: "{{ build_archive.path }}"
        dest: "{{ build_workspace.path }}"

    - name: Write the stack's Dockerfile
      template:
        src: Dockerfile.j2
        dest: "{{ build_workspace.path }}/Dockerfile"
        mode: '0644'
      when: app_resolved.stack != ''

    - name: Build the image
      shell: |
        set -e
        build() { docker build --force-rm --file {{ 'Dockerfile' if app_resolved.stack else 'source/Dockerfile' }} "$@" source; }
        build --iidfile tested {{ '--target app' if app_resolved.stack else '' }}
        build --tag {{ build_image | quote }} --label {{ build_label }}={{ build_commit.stdout }}
      args:
        chdir: "{{ build_workspace.path }}"
      timeout: "{{ build_timeout }}"

    - name: Run the application's tests
      shell: docker run --cidfile container --entrypoint sh "$(cat tested)" -ec {{ build_test | quote }}
      args:
        chdir: "{{ build_workspace.path }}"
      timeout: "{{ build_timeout }}"
      when: build_test != ''

    - name: Push the image
      shell: |
        {{ build_login }}
        docker push {{ build_image | quote }}
      args:
        stdin: "{{ build_password if build_user else omit }}"
  always:
    - name: Delete the source archive from the controller
      file:
        path: "{{ build_archive.path }}"
        state: absent
      delegate_to: localhost
      become: false
      when: build_archive.path is defined

    - name: Clean up the build host, keeping cached layers
      shell: |
        set -e
        [ ! -s container ] || docker rm --force --volumes "$(cat container)"
        [ -z "$(docker images --quiet {{ build_image | quote }})" ] || docker rmi --no-prune {{ build_image | quote }}
        rm -rf {{ build_workspace.path | quote }}
      args:
        chdir: "{{ build_workspace.path }}"
      when: build_workspace.path is defined
