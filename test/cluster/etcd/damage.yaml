# A thing of each kind that can be damaged by hand; damage.lab.test.ts does.
- hosts: all
  gather_facts: false
  vars:
    image: "{{ registry }}/root/busybox:1"
  tasks:
    - name: folder
      file:
        path: /opt/kplay-damage
        state: directory
        mode: '0750'
    - name: content
      copy:
        dest: /opt/kplay-damage/content
        content: "as written by {{ inventory_hostname }}\n"
    - name: mode
      copy:
        dest: /opt/kplay-damage/mode
        content: "secret\n"
        mode: '0600'
    - name: owner
      file:
        path: /opt/kplay-damage/owner
        state: touch
        owner: daemon
        group: daemon
        access_time: preserve
        modification_time: preserve
    - name: link
      file:
        path: /opt/kplay-damage/link
        src: content
        state: link
    - name: line
      lineinfile:
        path: /opt/kplay-damage/lines
        line: key=value
        regexp: ^key=
        create: true
    - name: unit
      copy:
        dest: /etc/systemd/system/kplay-damage.service
        content: |
          [Service]
          ExecStart=/bin/sleep infinity
          [Install]
          WantedBy=multi-user.target
      notify: reload
    - meta: flush_handlers
    - name: enablement
      systemd:
        name: kplay-damage
        enabled: true
    - name: running
      systemd:
        name: kplay-damage
        state: started
    - name: flag
      docker_run:
        command: docker run -d --restart=always --name kplay-damage-flag -e LEVEL=1 {{ image }} sleep 100000
        settle: 0
        stop_timeout: 0
    - name: container
      docker_run:
        command: docker run -d --name kplay-damage-stopped {{ image }} sleep 100000
        settle: 0
        stop_timeout: 0
    - name: image
      docker_run:
        command: docker run -d --name kplay-damage-image {{ image }} sleep 100000
        settle: 0
        stop_timeout: 0
  handlers:
    - name: reload
      systemd:
        daemon_reload: true
