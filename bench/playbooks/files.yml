# Fifty tasks that only touch files: the bulk of a typical configuration playbook.
- name: A service's files
  hosts: all
  gather_facts: false
  vars:
    root: /srv/kplay-bench
    service: ledger
    http_port: 8480
    workers: 4
    peers: [10.0.0.1, 10.0.0.2, 10.0.0.3]
  tasks:
    - name: Directory /
      file: { path: '{{ root }}', state: directory, mode: '0755' }
    - name: Directory /etc
      file: { path: '{{ root }}/etc', state: directory, mode: '0755' }
    - name: Directory /etc/conf.d
      file: { path: '{{ root }}/etc/conf.d', state: directory, mode: '0755' }
    - name: Directory /etc/tls
      file: { path: '{{ root }}/etc/tls', state: directory, mode: '0750' }
    - name: Directory /etc/limits.d
      file: { path: '{{ root }}/etc/limits.d', state: directory, mode: '0755' }
    - name: Directory /lib
      file: { path: '{{ root }}/lib', state: directory, mode: '0755' }
    - name: Directory /lib/data
      file: { path: '{{ root }}/lib/data', state: directory, mode: '0750' }
    - name: Directory /log
      file: { path: '{{ root }}/log', state: directory, mode: '0755' }
    - name: Directory /run
      file: { path: '{{ root }}/run', state: directory, mode: '0755' }
    - name: Directory /share
      file: { path: '{{ root }}/share', state: directory, mode: '0755' }
    - name: Template main
      template: { src: main.conf.j2, dest: '{{ root }}/etc/conf.d/main.conf', mode: '0644' }
    - name: Template cluster
      template: { src: cluster.conf.j2, dest: '{{ root }}/etc/conf.d/cluster.conf', mode: '0644' }
    - name: Template logging
      template: { src: logging.conf.j2, dest: '{{ root }}/etc/conf.d/logging.conf', mode: '0644' }
    - name: Template tls
      template: { src: tls.conf.j2, dest: '{{ root }}/etc/conf.d/tls.conf', mode: '0644' }
    - name: Template limits
      template: { src: limits.conf.j2, dest: '{{ root }}/etc/conf.d/limits.conf', mode: '0644' }
    - name: Template cache
      template: { src: cache.conf.j2, dest: '{{ root }}/etc/conf.d/cache.conf', mode: '0644' }
    - name: Template queue
      template: { src: queue.conf.j2, dest: '{{ root }}/etc/conf.d/queue.conf', mode: '0644' }
    - name: Template metrics
      template: { src: metrics.conf.j2, dest: '{{ root }}/etc/conf.d/metrics.conf', mode: '0644' }
    - name: Template auth
      template: { src: auth.conf.j2, dest: '{{ root }}/etc/conf.d/auth.conf', mode: '0644' }
    - name: Template backup
      template: { src: backup.conf.j2, dest: '{{ root }}/etc/conf.d/backup.conf', mode: '0644' }
    - name: Copy motd
      copy: { src: motd, dest: '{{ root }}/share/motd', mode: '0644' }
    - name: Copy banner
      copy: { src: banner, dest: '{{ root }}/share/banner', mode: '0644' }
    - name: Copy environment
      copy: { src: environment, dest: '{{ root }}/share/environment', mode: '0644' }
    - name: Copy profile
      copy: { src: profile, dest: '{{ root }}/share/profile', mode: '0644' }
    - name: Write hosts.allow
      copy: { content: "hosts.allow of {{ service }}\n", dest: '{{ root }}/share/hosts.allow', mode: '0640' }
    - name: Write crontab
      copy: { content: "crontab of {{ service }}\n", dest: '{{ root }}/share/crontab', mode: '0640' }
    - name: Write LICENSE
      copy: { content: "LICENSE of {{ service }}\n", dest: '{{ root }}/share/LICENSE', mode: '0640' }
    - name: Write robots
      copy: { content: "robots of {{ service }}\n", dest: '{{ root }}/share/robots', mode: '0640' }
    - name: Defaults
      copy: { src: defaults, dest: '{{ root }}/etc/defaults', mode: '0644', force: false }
    - name: Limits
      copy: { src: limits, dest: '{{ root }}/etc/limits.d/ledger.conf', mode: '0644' }
    - name: Default PORT
      lineinfile: { path: '{{ root }}/etc/defaults', regexp: '^PORT=', line: 'PORT={{ http_port }}' }
    - name: Default WORKERS
      lineinfile: { path: '{{ root }}/etc/defaults', regexp: '^WORKERS=', line: 'WORKERS={{ workers }}' }
    - name: Default HOME
      lineinfile: { path: '{{ root }}/etc/defaults', regexp: '^HOME=', line: 'HOME={{ root }}/lib' }
    - name: Default PEERS
      lineinfile: { path: '{{ root }}/etc/defaults', regexp: '^PEERS=', line: "PEERS={{ peers | join(',') }}" }
    - name: Default LOG
      lineinfile: { path: '{{ root }}/etc/defaults', regexp: '^LOG=', line: 'LOG={{ root }}/log' }
    - name: Default TIMEOUT
      lineinfile: { path: '{{ root }}/etc/defaults', regexp: '^TIMEOUT=', line: 'TIMEOUT=30' }
    - name: Default RETRIES
      lineinfile: { path: '{{ root }}/etc/defaults', regexp: '^RETRIES=', line: 'RETRIES=3' }
    - name: Default VERBOSE
      lineinfile: { path: '{{ root }}/etc/defaults', regexp: '^VERBOSE=', line: 'VERBOSE=no' }
    - name: Default COLOUR
      lineinfile: { path: '{{ root }}/etc/defaults', regexp: '^COLOUR=', line: 'COLOUR=never' }
    - name: Default LOCALE
      lineinfile: { path: '{{ root }}/etc/defaults', regexp: '^LOCALE=', line: 'LOCALE=C.UTF-8' }
    - name: Link data
      file: { src: '{{ root }}/lib/data', path: '{{ root }}/data', state: link }
    - name: Link logs
      file: { src: '{{ root }}/log', path: '{{ root }}/logs', state: link }
    - name: Link etc/main.conf
      file: { src: '{{ root }}/etc/conf.d/main.conf', path: '{{ root }}/etc/main.conf', state: link }
    - name: Link etc/profile
      file: { src: '{{ root }}/share/profile', path: '{{ root }}/etc/profile', state: link }
    - name: Remove what older versions left
      file: { path: '{{ root }}/etc/old.conf', state: absent }
    - name: Protect the defaults
      file: { path: '{{ root }}/etc/defaults', mode: '0640', owner: root, group: root }
    - name: Look at main
      stat: { path: '{{ root }}/etc/conf.d/main.conf' }
      register: main
    - name: Look at defaults
      stat: { path: '{{ root }}/etc/defaults' }
      register: defaults
    - name: Look at data
      stat: { path: '{{ root }}/lib/data' }
      register: data
    - name: Look at link
      stat: { path: '{{ root }}/etc/main.conf' }
      register: link
