# on: docker
# docker_image: pulled, loaded, found and removed; a change, a no-op and a failure each.
# run: --check
# run:
# run:
# run: --check --diff
# differs: ^load what the archive lacks.* on .*: stdout(_lines)?:
# differs: ^load from no archive on .*: stdout(_lines)?:
# before: lab=$registry/root; docker rm -f kp-user >/dev/null 2>&1
# before: docker rmi -f $lab/kp-image:1 kp-load:1 kp-load:2 kp-used:1 >/dev/null 2>&1
# before: set -e; docker pull -q $lab/busybox:1 >/dev/null; docker tag $lab/busybox:1 $lab/kp-image:1; docker push -q $lab/kp-image:1 >/dev/null
# before: docker tag $lab/busybox:1 kp-load:1; docker save -o /root/kp-load.tar kp-load:1; docker rmi kp-load:1 $lab/kp-image:1 >/dev/null
- name: Images
  hosts: all
  gather_facts: false
  vars:
    lab: '{{ registry }}/root'
  tasks:
    - name: pull
      community.docker.docker_image: {name: '{{ lab }}/kp-image', tag: '1', source: pull}
      register: pulled
    - debug: {msg: '{{ pulled.image.RepoTags | default([]) is contains(lab ~ "/kp-image:1") }} {{ pulled.actions }}'}
    - name: pull again
      community.docker.docker_image: {name: '{{ lab }}/kp-image', tag: '1', source: pull}
      register: pulled
    - debug: {msg: '{{ pulled.image.RepoTags | default([]) is contains(lab ~ "/kp-image:1") }} {{ pulled.actions }}'}
    - name: the name's tag wins
      community.docker.docker_image: {name: '{{ lab }}/kp-image:1', tag: '7', source: pull}
    - name: the name alone
      docker_image: {name: '{{ lab }}/kp-image:1', source: pull}
    - name: pull though it is there
      community.docker.docker_image: {name: '{{ lab }}/kp-image:1', source: pull, force_source: true}
    - name: pull what has no tag latest
      community.docker.docker_image: {name: '{{ lab }}/kp-image', source: pull}
      ignore_errors: true
    - name: pull what is not
      community.docker.docker_image: {name: '{{ lab }}/kp-nothing:1', source: pull}
      ignore_errors: true
    - name: pull by id
      community.docker.docker_image: {name: 'sha256:{{ "0" * 64 }}', source: pull}
      ignore_errors: true
    - name: found on the host
      community.docker.docker_image: {name: '{{ lab }}/kp-image:1', source: local}
      ignore_errors: true
    - name: not found on the host
      community.docker.docker_image: {name: kp-nothing, source: local}
      ignore_errors: true
    - name: load
      community.docker.docker_image: {name: kp-load, tag: '1', source: load, load_path: /root/kp-load.tar}
    - name: load again
      community.docker.docker_image: {name: kp-load, tag: '1', source: load, load_path: /root/kp-load.tar}
    - name: load though it is there
      community.docker.docker_image: {name: kp-load:1, source: load, load_path: /root/kp-load.tar, force_source: true}
    - name: load what the archive lacks
      community.docker.docker_image: {name: kp-load:2, source: load, load_path: /root/kp-load.tar}
      ignore_errors: true
    - name: load what the archive lacks, though it is there
      community.docker.docker_image: {name: '{{ lab }}/busybox:1', source: load, load_path: /root/kp-load.tar, force_source: true}
      ignore_errors: true
    - name: a path that is not needed
      community.docker.docker_image: {name: '{{ lab }}/busybox:1', source: pull, force_source: true, load_path: /root/kp-nothing.tar}
    - name: load from nothing
      community.docker.docker_image: {name: kp-load:2, source: load, load_path: /root/kp-nothing.tar}
      ignore_errors: true
    - name: load from no archive
      community.docker.docker_image: {name: kp-load:2, source: load, load_path: /etc/hostname}
      ignore_errors: true
    - name: load from nowhere
      community.docker.docker_image: {name: kp-load:2, source: load}
      ignore_errors: true
    - name: from no source
      community.docker.docker_image: {name: kp-load:1}
      ignore_errors: true
    - name: from another source
      community.docker.docker_image: {name: kp-load:1, source: thin air}
      ignore_errors: true
    - name: in another state
      community.docker.docker_image: {name: kp-load:1, state: gone}
      ignore_errors: true
    - name: with a tag that is none
      community.docker.docker_image: {name: kp-load, tag: 'a b', source: local}
      ignore_errors: true
    - shell: docker image ls --format '{% raw %}{{.Repository}}:{{.Tag}}{% endraw %}' | grep kp- | sort
    - shell: docker tag {{ lab }}/busybox:1 kp-used:1; docker create --name kp-user kp-used:1 >/dev/null; docker rmi -f {{ lab }}/kp-image:1 >/dev/null
      changed_when: false
    - name: remove what is gone
      community.docker.docker_image: {name: '{{ lab }}/kp-image:1', state: absent}
    - name: remove
      community.docker.docker_image: {name: kp-load:1, state: absent}
      register: removed
    - debug: {msg: '{{ removed.image }} {{ removed.actions }}'}
    - name: remove again
      community.docker.docker_image: {name: kp-load, tag: '1', state: absent}
    - name: remove what never was
      community.docker.docker_image: {name: 'sha256:{{ "0" * 64 }}', state: absent}
    - name: remove one that a container uses
      community.docker.docker_image: {name: kp-used:1, state: absent, force_absent: true}
    - shell: docker rm -f kp-user >/dev/null; docker image ls --format '{% raw %}{{.Repository}}:{{.Tag}}{% endraw %}' | grep kp- | sort
      changed_when: false
