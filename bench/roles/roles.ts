/** The repository and commit of each role and collection, keyed by its installation directory. */
export const SOURCES: Readonly<Record<string, string>> = {
  'roles/geerlingguy.firewall': 'geerlingguy/ansible-role-firewall@00cae1460faba30acdd482a3736c4c668c6bb260',
  'roles/geerlingguy.memcached': 'geerlingguy/ansible-role-memcached@d3d388752767f37bc2c0f70b6e41f7b728cee471',
  'roles/geerlingguy.mysql': 'geerlingguy/ansible-role-mysql@8a84b1dd1502eb3645f90d17a8b6037c241e182c',
  'roles/geerlingguy.nginx': 'geerlingguy/ansible-role-nginx@9616ea992897b3ed864d7b44ffbf69b160f9eb5d',
  'roles/geerlingguy.postgresql': 'geerlingguy/ansible-role-postgresql@dbb2f6767748beed4f58c29adf76c6ec024679ed',
  'roles/geerlingguy.security': 'geerlingguy/ansible-role-security@36640d3af0e91b84c530b65563218b125af9e208',
  'roles/robertdebock.cron': 'robertdebock/ansible-role-cron@833c55319b659889515a4a1a9e68952e7310bf2e',
  'roles/robertdebock.fail2ban': 'robertdebock/ansible-role-fail2ban@ecce142621a38f8f6d9550dffd600eee4b28bb30',
  'roles/robertdebock.users': 'robertdebock/ansible-role-users@6bea27d0d8c7a9474fa04387f84fe9eb8d63e60c',
  'roles/oefenweb.postfix': 'Oefenweb/ansible-postfix@fa81fdda2a5567a57e1a2a981b8f998ef00bb225',
  'roles/weareinteractive.sudo': 'weareinteractive/ansible-sudo@ea2fa2a4f8c9dc5f37ec26c5eeaeb1d9f52c22b9',
  'roles/arillso.logrotate': 'arillso/ansible.logrotate@f9ce33afbb9234a2ad47d17542874a244f29cd48',
  'roles/linux-system-roles.postfix': 'linux-system-roles/postfix@e2d9e2a7a8fd72df70d20cb26d23a8796858204d',
  'roles/linux-system-roles.sudo': 'linux-system-roles/sudo@bdd8ba97ca925cd53675a27fa51e716c35eefc1c',
  'roles/linux-system-roles.systemd': 'linux-system-roles/systemd@21bf7b7f0a797fd8e6fec47231148561bd8bd4cd',
  'roles/willshersystems.sshd': 'willshersystems/ansible-sshd@c4f2dd2f2d085999249ced3621c20c7bac6d1a94',
  'roles/jdauphant.nginx': 'jdauphant/ansible-role-nginx@da5913d151ed81ec276263fa5c293b0fe9df0fd6',
  'roles/singleplatform-eng.users': 'singleplatform-eng/ansible-users@99ecd26cf035c741a21c8b211865e00beb7f5184',
  'collections/ansible_collections/devsec/hardening': 'dev-sec/ansible-collection-hardening@c3822fca2d101ab93a40a614d9618f69fbbb52e9',
  debops: 'debops/debops@65b66ff984814b7565b2605874a81aed713955d2',
};

const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJb2v0m8Tt0Yd0Y4W0k8Yw2vB0z5j8m1xkq3n7d4s9Qe';

/** The roles to run, each on a fresh host, with their variables. */
export const ROLES: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  'geerlingguy.nginx': {
    nginx_vhosts: [{ listen: '8080', server_name: 'example.com', root: '/var/www/example.com', index: 'index.html' }],
    nginx_remove_default_vhost: true,
  },
  'jdauphant.nginx': {
    nginx_sites: {
      foo: ['listen 8080', 'server_name localhost', 'root "/tmp/site1"', 'location / { try_files $uri $uri/ /index.html; }'],
      bar: ['listen 9090', 'server_name ansible', 'location /images/ {\n  allow 127.0.0.1;\n  deny all;\n}'],
    },
    nginx_configs: { proxy: ['proxy_set_header X-Real-IP  $remote_addr'], gzip: ['gzip on', 'gzip_disable msie6'] },
    nginx_auth_basic_files: { demo: ['foo:{PLAIN}secret'] },
  },
  'geerlingguy.mysql': {
    mysql_databases: [{ name: 'example_db', encoding: 'latin1', collation: 'latin1_general_ci' }],
    mysql_users: [{ name: 'example_user', host: '%', password: 'secret', priv: 'example_db.*:ALL' }],
  },
  'geerlingguy.postgresql': {
    postgresql_databases: [{ name: 'example' }],
    postgresql_users: [{ name: 'jdoe' }, { name: 'longjohnsilver' }],
    postgresql_privs: [{ db: 'example', roles: 'jdoe', type: 'database', privs: 'ALL' }],
  },
  'geerlingguy.memcached': {},
  'geerlingguy.firewall': {
    firewall_allowed_tcp_ports: ['22', '80'],
    firewall_additional_rules: ['iptables -A INPUT -p tcp --dport 8080 -j ACCEPT'],
  },
  'geerlingguy.security': {
    security_ssh_permit_root_login: 'yes',
    security_sudoers_passwordless: ['ops'],
    security_autoupdate_mail_to: 'root',
  },
  'linux-system-roles.sudo': {
    sudo_sudoers_files: [
      {
        path: '/etc/sudoers',
        defaults: ['env_reset', { secure_path: ['/sbin', '/bin', '/usr/sbin', '/usr/bin'] }, { env_keep: ['COLORS', 'LANG'] }],
        user_specifications: [
          { users: ['root'], hosts: ['ALL'], operators: ['ALL'], commands: ['ALL'] },
          { users: ['%wheel'], hosts: ['ALL'], operators: ['ALL'], commands: ['ALL'] },
        ],
        aliases: { cmnd_alias: [{ name: 'PING', commands: ['/usr/bin/ping'] }], user_alias: [{ name: 'PINGERS', users: ['username'] }] },
        include_directories: ['/etc/sudoers.d'],
      },
      { path: '/etc/sudoers.d/pingers', default_overrides: [{ type: 'user', defaults: ['!requiretty'], users: ['PINGERS'] }] },
    ],
  },
  'linux-system-roles.systemd': {
    systemd_unit_files: [],
    systemd_masked_units: ['apt-daily.timer'],
    systemd_disabled_units: ['fstrim.timer'],
    systemd_stopped_units: ['fstrim.timer'],
  },
  'linux-system-roles.postfix': { postfix_conf: { relay_domains: '$mydestination', relayhost: 'example.com' } },
  'oefenweb.postfix': { postfix_aliases: [{ user: 'root', alias: 'you@example.com' }], postfix_relayhost: 'mail.example.com' },
  'robertdebock.cron': { cron_jobs: [{ name: 'my_job', minute: '*/10', hour: 23, day: '1-15', job: 'ls -l', user: 'root' }] },
  'robertdebock.fail2ban': { fail2ban_jail_configuration: [{ section: 'sshd', option: 'backend', value: 'systemd' }] },
  'robertdebock.users': {
    users_groups: [
      { name: 'robertdb', gid: 1024 },
      { name: 'notgroup', state: 'absent' },
      { name: 'systemgroup', system: true },
      { name: 'mywheel', sudo_options: 'ALL=(ALL) NOPASSWD: ALL' },
    ],
    users: [
      { name: 'root', cron_allow: true, unauthorized_keys: [KEY] },
      {
        name: 'robertdb',
        comment: 'Robert',
        uid: 1024,
        group: 'robertdb',
        groups: ['users'],
        cron_allow: true,
        sudo_options: 'ALL=(ALL) NOPASSWD: ALL',
        authorized_keys: [KEY],
        expires: -1,
        password_validity_days: 9,
      },
      { name: 'notuser', state: 'absent' },
      { name: 'systemuser', system: true },
      { name: 'multisudo', sudo_options: ['ALL= NOPASSWD: /usr/bin/ls', 'ALL= NOPASSWD: /usr/bin/df'] },
    ],
  },
  'singleplatform-eng.users': {
    users: [
      {
        username: 'foo',
        name: 'Foo',
        groups: ['www-data'],
        uid: 2001,
        home: '/srv/foo',
        ssh_key: [KEY],
        profile: 'umask 027\n',
      },
      { username: 'bar', append: true, groups: ['sudo'], uid: 2002 },
    ],
    groups_to_create: [{ name: 'developers', gid: 10000 }],
    users_deleted: [{ username: 'baz', remove: true }],
  },
  'weareinteractive.sudo': {
    sudo_defaults: [{ defaults: 'env_reset' }, { name: 'user1', defaults: 'requiretty' }],
    sudo_users: [
      { name: 'user1' },
      { name: 'user2', nopasswd: true },
      { name: '%group3', commands: ['/usr/bin/ls', '/usr/bin/df'] },
      { name: '%group4', users: 'user1,user2', groups: 'group1,group2' },
    ],
  },
  'willshersystems.sshd': {
    sshd_skip_defaults: false,
    sshd: {
      Compression: true,
      GSSAPIAuthentication: 'no',
      AcceptEnv: ['LANG', 'LC_*'],
      Match: [{ Condition: 'User xusers', X11Forwarding: true }],
    },
    sshd_MaxAuthTries: 5,
  },
  'arillso.logrotate': {
    logrotate_applications: [
      { name: 'apt-terminal', definitions: [{ logs: ['/var/log/apt/term.log'], options: ['rotate 12', 'monthly'] }] },
    ],
  },
  'devsec.hardening.ssh_hardening': { ssh_permit_root_login: 'without-password', ssh_allow_tcp_forwarding: 'local' },
  'debops.debops.etc_aliases': {},
};
