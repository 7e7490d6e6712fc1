# One task for each of 100 Python modules; none of them mostly waits for a program. modules.sh creates their fixtures.
- name: Modules in Python
  hosts: all
  gather_facts: false
  vars:
    root: /srv/kplay-bench
    generated: '{{ root }}/generated'
  tasks:
    # Files
    - community.general.deploy_helper: { path: '{{ root }}', release: one }
    - community.general.filesize: { path: '{{ root }}/zeros', size: 64K }
    - community.general.decompress: { src: '{{ root }}/packed.gz', dest: '{{ root }}/unpacked' }
    - community.general.capabilities: { path: '{{ root }}/pinger', capability: cap_net_raw=ep }
    - community.general.xattr: { path: '{{ root }}/message', key: user.origin, value: bench, state: present }
    - ansible.posix.acl: { path: '{{ root }}/message', entity: nobody, etype: user, permissions: r, state: present }
    - community.general.read_csv: { path: /etc/passwd, delimiter: ':', fieldnames: [name, password, uid, gid, gecos, home, shell] }
    - community.general.xml: { path: '{{ root }}/service.xml', xpath: /service/port, value: '8080' }
    - community.general.iso_create: { src_files: ['{{ root }}/message'], dest_iso: '{{ generated }}/one.iso', interchange_level: 3 }
      changed_when: false
    - community.general.iso_customize: { src_iso: '{{ generated }}/one.iso', dest_iso: '{{ generated }}/two.iso', delete_files: [MESSAGE.] }
      changed_when: false
    # Settings
    - community.general.interfaces_file: { dest: '{{ root }}/interfaces', iface: lo, option: mtu, value: '1500' }
    - community.general.pamd: { path: '{{ generated }}', name: pam, type: session, control: required, module_path: pam_limits.so, new_control: optional }
    - community.general.crypttab: { path: '{{ root }}/crypttab', name: secret, state: present, backing_device: /dev/sdz1, password: none }
    - community.general.kernel_blacklist: { blacklist_file: '{{ root }}/blacklist.conf', name: pcspkr }
    - community.general.sudoers: { sudoers_path: '{{ root }}', name: backup, user: nobody, commands: /bin/true }
    - community.general.ssh_config: { ssh_config_file: '{{ root }}/ssh_config', host: backup, hostname: backup.example.org }
    - community.general.cronvar: { cron_file: kplay-bench, name: MAILTO, value: root }
    - community.general.htpasswd: { path: '{{ generated }}/htpasswd', name: ops, password: secret }
    - community.general.git_config: { repo: '{{ generated }}/git', scope: local, name: user.name, value: Ops }
    - community.general.git_config_info: { path: '{{ generated }}/git', scope: local }
    - community.general.dpkg_divert: { path: /usr/share/kplay-bench, divert: /usr/share/kplay-bench.real }
    - community.general.gio_mime: { mime_type: x-scheme-handler/kplay, handler: kplay.desktop }
    - community.general.xdg_mime: { mime_types: [x-scheme-handler/kplay], handler: kplay.desktop }
    - community.general.sensu_check: { path: '{{ root }}/checks.json', name: disk, command: check-disk, subscribers: [all], interval: 60 }
    - community.general.sensu_subscription: { path: '{{ root }}/subscriptions.json', name: all }
    - community.general.sensu_client: { name: bench, address: 127.0.0.1, subscriptions: [all] }
    - community.general.sensu_handler: { name: mail, type: pipe, command: mail }
    - community.general.apache2_module: { name: headers }
    - community.postgresql.postgresql_pg_hba: { dest: '{{ root }}/pg_hba.conf', contype: host, users: ops, source: 10.0.0.0/8, method: scram-sha-256, create: true }
    # The system
    - community.general.pids: { name: sshd }
    - community.general.systemd_info: { unitname: [ssh.service] }
    - community.general.cloud_init_data_facts:
    - community.general.python_requirements_info: { dependencies: [requests] }
    - community.general.btrfs_info:
    - community.general.syslogger: { msg: measured }
      changed_when: false
    - community.general.ip_netns: { name: bench }
    - community.general.filesystem: { dev: '{{ generated }}/disk', fstype: ext4 }
    - community.general.parted: { device: '{{ generated }}/parts' }
    - community.general.systemd_creds_encrypt: { name: key, secret: secret }
      register: credential
    - community.general.systemd_creds_decrypt: { name: key, secret: '{{ credential.value }}' }
    - ansible.builtin.mount_facts: { sources: [/proc/self/mounts] }
    - ansible.builtin.sysvinit: { name: cron, enabled: true }
    - ansible.posix.at: { command: /bin/true, count: 20, units: days, unique: true }
    - community.docker.docker_context_info:
    # Programs
    - community.general.make: { chdir: '{{ root }}' }
    - ansible.builtin.expect: { command: /bin/sh -c "read -p 'name ' name", responses: { name: ops } }
      changed_when: false
    - community.general.maven_artifact:
        repository_url: 'file://{{ generated }}/repository'
        group_id: org.example
        artifact_id: tool
        version: '1'
        dest: '{{ root }}/tool.jar'
        verify_checksum: never
    # Databases
    - community.general.redis: { command: config, name: maxmemory-samples, value: '5' }
    - community.general.redis_data: { key: bench, value: '1', tls: false }
      changed_when: false
    - community.general.redis_data_incr: { key: count, increment_int: 1, tls: false }
      changed_when: false
    - community.general.redis_data_info: { key: bench, tls: false }
    - community.general.redis_info:
    - community.postgresql.postgresql_db: { name: bench, login_user: root }
    - module_defaults:
        group/community.postgresql.all: { login_user: root, login_db: bench }
      block:
        - community.postgresql.postgresql_ping:
        - community.postgresql.postgresql_info: { filter: version }
        - community.postgresql.postgresql_user: { name: ops, comment: measures }
        - community.postgresql.postgresql_membership: { groups: pg_monitor, target_roles: ops }
        - community.postgresql.postgresql_schema: { name: measured, owner: ops }
        - community.postgresql.postgresql_table: { name: measured.load, columns: [at timestamp, value int] }
        - community.postgresql.postgresql_idx: { name: load_at, table: load, schema: measured, columns: at }
        - community.postgresql.postgresql_sequence: { sequence: numbers }
        - community.postgresql.postgresql_owner: { new_owner: ops, obj_name: numbers, obj_type: sequence }
        - community.postgresql.postgresql_privs: { role: ops, type: database, privs: CONNECT }
        - community.postgresql.postgresql_ext: { name: plpgsql }
        - community.postgresql.postgresql_publication: { name: changes, tables: measured.load }
        - community.postgresql.postgresql_query: { query: SELECT 1 }
        - community.postgresql.postgresql_script: { path: '{{ root }}/script.sql' }
          changed_when: false
        - community.postgresql.postgresql_set: { name: work_mem, value: 5MB }
        - community.postgresql.postgresql_user_obj_stat_info:
    - community.general.influxdb_database: { database_name: bench }
    - community.general.influxdb_retention_policy: { database_name: bench, policy_name: week, duration: 7d, replication: 1 }
    - community.general.influxdb_user: { user_name: bench, user_password: secret }
    - community.general.influxdb_write: { database_name: bench, data_points: [{ measurement: load, fields: { value: 1 } }] }
      changed_when: false
    - community.general.influxdb_query: { database_name: bench, query: select * from load }
      changed_when: false
    - community.general.ldap_search: { dn: cn=config, scope: children, filter: (objectClass=olcGlobal) }
    - community.general.ldap_attrs: { dn: cn=config, attributes: { olcIdleTimeout: '600' }, state: exact }
    - community.general.ldap_entry: { dn: 'cn=bench,cn=schema,cn=config', state: absent }
    # Keys and certificates
    - community.crypto.crypto_info:
    - community.crypto.openssh_keypair: { path: '{{ generated }}/id', type: ed25519 }
    - community.crypto.openssh_cert:
        type: user
        path: '{{ generated }}/id-cert.pub'
        signing_key: '{{ generated }}/id'
        public_key: '{{ generated }}/id.pub'
        valid_from: always
        valid_to: forever
        principals: [ops]
    - community.crypto.openssl_privatekey: { path: '{{ generated }}/key.pem', type: ECC, curve: secp256r1 }
    - community.crypto.openssl_privatekey_info: { path: '{{ generated }}/key.pem' }
    - community.crypto.openssl_privatekey_convert: { src_path: '{{ generated }}/key.pem', dest_path: '{{ generated }}/key.p8', format: pkcs8 }
    - community.crypto.openssl_publickey: { path: '{{ generated }}/public.pem', privatekey_path: '{{ generated }}/key.pem' }
    - community.crypto.openssl_publickey_info: { path: '{{ generated }}/public.pem' }
    - community.crypto.openssl_csr: { path: '{{ generated }}/request.pem', privatekey_path: '{{ generated }}/key.pem', common_name: bench }
    - community.crypto.openssl_csr_info: { path: '{{ generated }}/request.pem' }
    - community.crypto.openssl_csr_pipe: { privatekey_path: '{{ generated }}/key.pem', common_name: bench }
      changed_when: false
      register: request
    - community.crypto.x509_certificate:
        provider: selfsigned
        path: '{{ generated }}/cert.pem'
        privatekey_path: '{{ generated }}/key.pem'
        csr_path: '{{ generated }}/request.pem'
        return_content: true
      register: signer
    - community.crypto.x509_certificate_info: { path: '{{ generated }}/cert.pem' }
    - community.crypto.x509_certificate_convert: { src_path: '{{ generated }}/cert.pem', dest_path: '{{ generated }}/cert.der', format: der }
    - community.crypto.x509_certificate_pipe: { provider: selfsigned, privatekey_path: '{{ generated }}/key.pem', csr_content: '{{ request.csr }}' }
      changed_when: false
    - community.crypto.x509_crl:
        path: '{{ generated }}/crl.pem'
        privatekey_path: '{{ generated }}/key.pem'
        issuer: { CN: bench }
        last_update: 20260101000000Z
        next_update: 20360101000000Z
        revoked_certificates: [{ serial_number: 7, revocation_date: 20260101000000Z }]
    - community.crypto.x509_crl_info: { path: '{{ generated }}/crl.pem' }
    - community.crypto.openssl_pkcs12: { path: '{{ generated }}/bundle.p12', privatekey_path: '{{ generated }}/key.pem', certificate_path: '{{ generated }}/cert.pem', friendly_name: bench }
    - community.crypto.openssl_signature: { path: '{{ root }}/message', privatekey_path: '{{ generated }}/key.pem' }
      register: signed
    - community.crypto.openssl_signature_info: { path: '{{ root }}/message', certificate_path: '{{ generated }}/cert.pem', signature: '{{ signed.signature }}' }
    - community.crypto.openssl_dhparam: { path: '{{ generated }}/dh.pem', size: 512 }
    - community.crypto.certificate_complete_chain: { input_chain: '{{ signer.certificate }}', root_certificates: ['{{ generated }}/cert.pem'] }
    - community.crypto.acme_challenge_cert_helper: { challenge: tls-alpn-01, private_key_src: '{{ generated }}/key.pem', challenge_data: { resource: example.org, resource_original: 'dns:example.org', resource_value: YmVuY2g= } }
      changed_when: false
