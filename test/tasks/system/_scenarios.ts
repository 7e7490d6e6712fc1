import { type Scenario, stepsOf } from '../_scenario.ts';

const user = stepsOf('user', { name: 'kp_ann' });
const group = stepsOf('group', { name: 'kp_staff' });
const HASH = '$6$salt$' + 'a'.repeat(86);

const accounts: Scenario = {
  name: 'accounts',
  isSlow: true,
  setup: 'mkdir /mnt/skeleton; echo own >/mnt/skeleton/.own',
  inspect: String.raw`grep -h ^kp_ /etc/passwd /etc/shadow /etc/group
find /home/kp_* /mnt/homes -printf '%p %m %U %G\n' 2>/dev/null | sort
for key in /mnt/homes/*/key; do
  [ ! -f "$key" ] || { ssh-keygen -lf "$key" | cut -d ' ' -f 1,3-; ssh-keygen -y -P '' -f "$key" >/dev/null 2>&1 || echo encrypted; }
done`,
  varying: ['ssh_fingerprint', 'ssh_public_key'],
  steps: [
    group({ gid_min: 4200, gid_max: 4300, local: false }),
    group({ name: 'kp_twin', gid: 4200, non_unique: true, system: true }),
    user({
      uid_min: 4500,
      uid_max: 4600,
      non_unique: true,
      groups: ['kp_staff,adm'],
      skeleton: '/mnt/skeleton',
      umask: '027',
      local: false,
    }),
    user({ hidden: true, login_class: 'c', profile: 'p', authorization: 'a', role: 'r', seuser: 's' }),
    user({ password: HASH, password_lock: true, expires: 2e9, password_expire_min: 1, password_expire_max: 90, password_expire_warn: 3 }),
    user({ password: `${HASH.slice(0, -1)}b`, update_password: 'on_create', password_lock: false, expires: -1 }),
    user({ password_expire_account_disable: 5 }),
    user({ password_expire_account_disable: 5 }, { differs: ['changed', 'stdout'] }),
    user({ password: '', groups: '', shell: '/bin/bash', comment: 'Ann, é' }),
    user({ home: '/mnt/homes/ann', move_home: true, groups: 'kp_twin', append: true }, { before: 'mkdir /mnt/homes' }),
    user({ generate_ssh_key: true, ssh_key_type: 'ecdsa', ssh_key_bits: 384, ssh_key_file: 'key', ssh_key_comment: 'a b' }),
    user({ name: 'kp_bob', uid: 4500, non_unique: true, system: true, group: 'kp_staff', home: '/mnt/homes/bob', create_home: false }),
    user({
      name: 'kp_bob',
      generate_ssh_key: true,
      ssh_key_type: 'ed25519',
      ssh_key_file: 'key',
      ssh_key_comment: 'c',
      ssh_key_passphrase: 'Sesame',
    }),
    group({ state: 'absent', force: true }),
    user({ state: 'absent', remove: true, force: true }),
    group({ name: 'kp_local', local: true }, { differs: 'changed failed msg name state gid system host'.split(' ') }),
  ],
};

const cron = stepsOf('cron', { name: 'a', job: 'true' });
const sysctl = stepsOf('sysctl', { name: 'net.ipv4.ip_default_ttl', sysctl_file: '/mnt/sysctl.conf' });
const mount = stepsOf('mount', { path: '/mnt/point', src: 'none', fstype: 'tmpfs', fstab: '/mnt/etc/fstab' });
const limit = stepsOf('pam_limits', { domain: '*', limit_type: 'soft', limit_item: 'nofile', dest: '/mnt/limits' });
const alternative = stepsOf('alternatives', { name: 'kp', link: '/mnt/kp', path: '/usr/bin/true' });
const getent = stepsOf('getent');
const HOST_KEY = `AAAAC3NzaC1lZDI1NTE5AAAAI${'A'.repeat(43)}`;
const subcommands = [{ name: 'kp-sub', link: '/mnt/kp-sub', path: '/usr/bin/env' }];

const settings: Scenario = {
  name: 'system settings',
  isSlow: true,
  setup: String.raw`printf '# \374\n' >/etc/cron.d/kp; touch /mnt/limits`,
  inspect: String.raw`cat /etc/HOSTNAME /etc/cron.d/kp /mnt/sysctl.conf /mnt/etc/fstab /mnt/limits /proc/sys/net/ipv4/ip_default_ttl 2>/dev/null | od -c
crontab -u daemon -l 2>/dev/null; grep /mnt/point /proc/mounts; cat /var/lib/dpkg/alternatives/kp 2>/dev/null; ls /mnt | grep -v '~$'
ssh-keygen -F web -f /mnt/known 2>/dev/null | sed 's/^|1|[^ ]*/hashed/'`,
  varying: ['backup_file'],
  steps: [
    cron({
      user: 'daemon',
      cron_file: '',
      insertafter: '',
      minute: 1,
      hour: 2,
      day: 3,
      month: 4,
      weekday: 5,
      disabled: true,
      backup: true,
    }),
    cron({ user: 'daemon', name: 'A', env: true }),
    cron({ user: 'daemon', name: 'B', env: true, insertafter: 'A' }),
    cron({ user: 'daemon', name: 'C', env: true, insertbefore: 'B' }),
    cron({ user: 'root', cron_file: 'kp', special_time: 'reboot' }),
    sysctl({ value: 65, reload: false }),
    sysctl({ value: 66, reload: false, sysctl_set: true }),
    sysctl({ value: 67 }),
    sysctl({ name: 'net.ipv4.no_such', value: true, ignoreerrors: true }),
    sysctl({ name: 'net.ipv4.no_such', state: 'absent' }),
    mount({ state: 'present', boot: false, dump: 1, passno: 2 }),
    mount({ state: 'mounted', opts: 'size=1m', opts_no_log: true, backup: true }),
    mount({ state: 'remounted', opts: 'ro' }),
    mount({ state: 'absent_from_fstab' }),
    mount({ state: 'unmounted' }),
    mount({ state: 'ephemeral', opts: 'size=2m' }),
    limit({ value: 10, comment: 'why' }),
    limit({ value: 5, use_max: true }),
    limit({ value: 5, use_min: true, comment: 'less', backup: true }),
    limit({ value: 5, backup: true }, { differs: ['backup_file'] }),
    alternative({ priority: 10, subcommands }),
    alternative({ path: '/usr/bin/false', link: '', state: 'present', priority: 20 }),
    alternative({ state: 'auto' }),
    alternative({ family: 'f', state: 'absent' }),
    getent({ database: 'passwd', key: 'root', service: 'files', split: '/' }),
    getent({ database: 'group', key: 'kp_none', fail_key: false }),
    { module: 'hostname', args: { name: 'kp.example', use: 'sles' } },
    { module: 'locale_gen', args: { name: ['de_DE.UTF-8'], state: 'present' }, check: true, differs: ['changed'] },
    { module: 'known_hosts', args: { name: 'web', key: `web ssh-ed25519 ${HOST_KEY}`, path: '/mnt/known', hash_host: true } },
    alternative({ subcommands }),
    alternative({ priority: 30 }, { differs: ['host'] }),
  ],
};

/** The module counts as built in, so modprobe is never run. */
const modprobe = stepsOf('modprobe', { name: 'kp_none' });
const kernel: Scenario = {
  name: 'kernel modules',
  setup: String.raw`mkdir -p /mnt/bin /etc/modprobe.d /etc/modules-load.d "/lib/modules/$(uname -r)"
echo kernel/kp_none.ko >"/lib/modules/$(uname -r)/modules.builtin"
printf '#!/bin/sh\nexit 1\n' >/mnt/bin/modprobe; chmod +x /mnt/bin/modprobe
mount -t tmpfs none /proc; touch /proc/modules`,
  inspect: 'cat /etc/modprobe.d/kp_none.conf /etc/modules-load.d/kp_none.conf 2>/dev/null',
  steps: [modprobe({}), modprobe({ state: 'present', params: 'a=1', persistent: 'present' }), modprobe({ persistent: 'absent' })],
};

const OFFLINE = { env: { SYSTEMD_OFFLINE: '1' } };
const unit = stepsOf('systemd_service', { name: 'kp' });
const service = stepsOf('service', { name: 'kp' });

/** systemctl edits unit files without a running systemd. Then it is removed, so that `service` runs the init script. */
const services: Scenario = {
  name: 'services',
  setup: String.raw`for scope in system user; do
  printf '[Service]\nExecStart=/bin/true\n[Install]\nWantedBy=default.target\nAlias=kp-alias.service\n' >/usr/lib/systemd/$scope/kp.service
done
ln -s /usr/lib/systemd/system/cron.service /etc/systemd/system/kp-alias.service
cat >/mnt/kp <<'END'
#!/bin/sh
case $1 in status) [ -e /mnt/running ] || exit 3 ;; start) touch /mnt/running; echo "$*" >>/mnt/log ;; stop) rm /mnt/running; echo "$*" >>/mnt/log ;; *) exit 2 ;; esac
END`,
  inspect: String.raw`find /etc/systemd -name 'kp*' -printf '%p %l\n' | sort; cat /mnt/log 2>/dev/null`,
  steps: [
    unit({ enabled: true, force: true, no_block: true, daemon_reexec: true }, OFFLINE),
    unit({ enabled: true, scope: 'global' }, OFFLINE),
    service({ state: 'started', arguments: '--fast', use: 'service' }, { before: 'rm /usr/bin/systemctl; install /mnt/kp /etc/init.d/kp' }),
    service({ state: 'restarted', sleep: 1, runlevel: 'default' }),
    service({ state: 'stopped', pattern: 'no process has this text' }),
    service({ enabled: false }),
  ],
};

export const systemScenarios: readonly Scenario[] = [accounts, settings, kernel, services];
