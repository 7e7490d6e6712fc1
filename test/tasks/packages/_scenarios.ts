import { type Scenario, stepsOf } from '../_scenario.ts';

/** An empty package database, and a repository of empty packages. `publish NAME VERSION [FIELD…]` adds one. */
const REPOSITORY = String.raw`rm -rf /etc/apt/sources.list* /etc/apt/apt.conf.d/* /etc/apt/preferences /etc/apt/preferences.d/* /etc/dpkg/dpkg.cfg.d/* /usr/sbin/policy-rc.d
for directory in /var/lib/dpkg /var/lib/apt /var/cache/apt; do mount -t tmpfs -o mode=755 none $directory; done
mkdir -p /mnt/bin /mnt/repo /etc/apt/sources.list.d /var/lib/apt/lists/partial /var/cache/apt/archives/partial /var/lib/dpkg/updates /var/lib/dpkg/info
touch /var/lib/dpkg/status
echo 'deb [trusted=yes] copy:/mnt/repo ./' >/etc/apt/sources.list
cat >/mnt/bin/publish <<'END'
#!/bin/sh -e
name=$1 version=$2; shift 2; root=$(mktemp -d); mkdir "$root/DEBIAN"; chmod 755 "$root"; file=$name-$version.deb
printf '%s\n' "Package: $name" "Version: $version" 'Architecture: all' 'Maintainer: a <a@example.org>' "$@" 'Description: d' >"$root/DEBIAN/control"
printf '#!/bin/sh\n[ ! -x /usr/sbin/policy-rc.d ] || /usr/sbin/policy-rc.d || echo $? >/mnt/policy\n' >"$root/DEBIAN/postinst"; chmod 755 "$root/DEBIAN/postinst"
dpkg-deb -Znone -b "$root" "/mnt/repo/$file" >/dev/null; cd /mnt/repo
{ cat "$root/DEBIAN/control"; printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$file" "$(wc -c <"$file")" "$(sha256sum <"$file" | cut -c -64)"; } >>Packages
rm -r "$root"
END
chmod +x /mnt/bin/publish
publish lib 1; publish extra 1; publish app 1 'Depends: lib' 'Recommends: extra'; publish rival 1 'Conflicts: app'`;

const apt = stepsOf('apt');
const update = (script: string) => ({ before: `${script}; apt-get -qq update 2>/dev/null` });

const packages: Scenario = {
  name: 'apt',
  isSlow: true,
  setup: REPOSITORY,
  inspect: String.raw`dpkg-query -W -f '$'{Package}' $'{Version}' $'{Status}'\n'; apt-mark showauto; cat /mnt/policy 2>/dev/null; ls /var/cache/apt/archives`,
  // kplay also returns the state of the cache where Ansible does not, and runs apt-get with other options.
  ignored: ['cache_updated', 'cache_update_time', 'stderr'],
  varying: ['stdout', 'msg'],
  steps: [
    apt({
      name: 'app',
      update_cache: true,
      update_cache_retries: 1,
      update_cache_retry_max_delay: 1,
      install_recommends: false,
      policy_rc_d: 101,
    }),
    apt({ name: 'app', cache_valid_time: 3600, default_release: '', lock_timeout: 1, force_apt_get: true }),
    apt({ name: 'rival', fail_on_autoremove: true }),
    apt({ name: 'extra', only_upgrade: true, state: 'latest' }),
    apt({ upgrade: 'safe' }),
    apt({ upgrade: 'dist', autoremove: true }, update('publish app 2')),
    apt({ name: 'app=1' }),
    apt({ name: 'app=1', allow_downgrade: true, dpkg_options: 'force-confnew', install_recommends: true }),
    apt({ upgrade: 'full', fail_on_autoremove: true }, update(`publish app 3 'Conflicts: extra'`)),
    apt({ name: 'app=2', allow_change_held_packages: true }, { before: 'apt-mark hold app' }),
    apt({ autoremove: true, purge: true }),
    apt({ autoremove: true }),
    apt(
      { upgrade: 'yes', allow_downgrade: true },
      { before: String.raw`printf 'Package: app\nPin: version 1\nPin-Priority: 1001\n' >/etc/apt/preferences` },
    ),
    apt({ name: 'app', state: 'absent', autoremove: true, purge: true }, { before: 'rm /etc/apt/preferences' }),
    apt({ name: 'extra', state: 'absent' }),
    apt({ deb: '/mnt/repo/own-1.deb' }, { before: `publish own 1 'Recommends: extra'` }),
    apt({ deb: '/mnt/repo/own-1.deb' }),
    apt({ autoclean: true }, update(': >/mnt/repo/Packages; publish own 2')),
    apt({ upgrade: 'yes' }, update(`sed -i s/trusted=yes/allow-insecure=yes/ /etc/apt/sources.list`)),
    apt({ upgrade: 'yes', allow_unauthenticated: true }),
    apt({ name: 'own', state: 'latest', force: true }, update('publish own 3')),
    apt({ clean: true }),
    apt({ update_cache: true, autoremove: true }, { before: 'apt-mark auto own', differs: ['host', 'stdout'] }),
  ],
};

const source = stepsOf('apt_repository', { repo: 'deb [trusted=yes] copy:/mnt/repo/ ./' });
const deb822 = stepsOf('deb822_repository', { name: 'Own_repo 1', uris: 'copy:/mnt/repo', suites: './' });

const repositories: Scenario = {
  name: 'apt repositories',
  setup: `${REPOSITORY}\nrm -rf /etc/apt/keyrings; echo key >/mnt/key`,
  inspect: String.raw`find /etc/apt/sources.list.d /etc/apt/keyrings -printf '%p %m\n' -type f -exec cat {} \; 2>/dev/null`,
  steps: [
    source({ codename: 'c', install_python_apt: false, validate_certs: false, update_cache_retries: 1, update_cache_retry_max_delay: 1 }),
    source({ state: 'absent', update_cache: false }),
    deb822({ allow_downgrade_to_insecure: true, allow_insecure: false, allow_weak: true, architectures: ['a', 'b'], by_hash: true }),
    deb822({ check_date: false, check_valid_until: false, components: 'a,b', date_max_future: 0, enabled: false, inrelease_path: 'p' }),
    deb822({
      languages: 'en',
      pdiffs: false,
      targets: 't',
      trusted: true,
      types: ['deb', 'deb-src'],
      mode: '0600',
      signed_by: 'a\n\n b\n',
    }),
    deb822({ signed_by: '/mnt/key' }),
    deb822({ signed_by: 'file:///mnt/key' }),
    deb822({ state: 'absent' }),
  ],
};

export const packageScenarios: readonly Scenario[] = [packages, repositories];
