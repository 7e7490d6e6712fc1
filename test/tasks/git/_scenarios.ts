import { type Scenario, stepsOf } from '../_scenario.ts';

const git = stepsOf('git', { repo: '/mnt/origin' });
const DATE = '2020-01-01T00:00:00Z';

/** `ssh` records its options, and runs the command here. `gpg` signs anything, and knows one key. */
const options: Scenario = {
  name: 'git',
  isSlow: true,
  setup: String.raw`mkdir /mnt/bin; cd /mnt/bin
cat >ssh <<'END'
#!/bin/sh
for word; do case $word in Strict* | Identities* | Port* | /mnt/key) echo "$word" >>/mnt/ssh.log ;; esac; done
case " $* " in *' -V '* | *' -G '*) exit ;; esac
exec sh -c "$word"
END
cat >gpg <<'END'
#!/bin/sh
cat >/dev/null
case $* in
  *--verify*) printf '[GNUPG:] %s\n' NEWSIG 'GOODSIG CD a' 'VALIDSIG ABCD 2020-01-01 1 0 4 0 22 8 00 ABCD' 'TRUST_FULLY 0 pgp' ;;
  *) printf '\n[GNUPG:] SIG_CREATED \n' >&2; printf '%s\n' '-----BEGIN PGP SIGNATURE-----' '-----END PGP SIGNATURE-----' ;;
esac
END
printf '#!/bin/sh\ntouch /mnt/own-git-ran; exec git "$@"\n' >own-git; chmod +x *
printf '[user]\nname=a\nemail=a@example.org\n[init]\ndefaultBranch=master\n[protocol "file"]\nallow=always\n' >/root/.gitconfig
export GIT_AUTHOR_DATE=${DATE} GIT_COMMITTER_DATE=${DATE}
git init -q /mnt/part; git -C /mnt/part commit -q --allow-empty -m one
git init -q /mnt/origin; cd /mnt/origin; git submodule -q add /mnt/part part; git commit -q -m one; git branch other
git commit -q -S --allow-empty -m two; git update-ref refs/own/one HEAD~; git -C /mnt/part commit -q --allow-empty -m two`,
  inspect: String.raw`ls /mnt; sort -u /mnt/ssh.log 2>/dev/null; cd /mnt/copy 2>/dev/null || exit
git for-each-ref; git log --oneline; git submodule status; cat .git/objects/info/alternates 2>/dev/null; stat -c %a .gitmodules
tar -tf /mnt/copy.tar 2>/dev/null; rm -rf /mnt/copy /mnt/copy.* /mnt/ssh.log`,
  ignored: ['stdout', 'stderr', 'rc'],
  steps: [
    { depth: 0, refspec: '', reference: '', key_file: '', executable: '', archive: '', separate_git_dir: '' },
    { depth: 1, umask: '027', recursive: false, executable: '/mnt/bin/own-git' },
    { single_branch: true, version: 'other', remote: 'up', reference: '/mnt/origin', track_submodules: false },
    { refspec: '+refs/own/*:refs/own/*', archive: '/mnt/copy.tar', archive_prefix: 'p/', separate_git_dir: '/mnt/copy.git' },
    { track_submodules: true },
    { bare: true, remote: 'up' },
    { repo: 'server:/mnt/origin', key_file: '/mnt/key', ssh_opts: '-o Port=2', accept_hostkey: true, recursive: false },
    { repo: 'server:/mnt/origin', accept_newhostkey: true, recursive: false },
    { verify_commit: true, gpg_allowlist: ['0123', 'ABCD'], recursive: false },
  ].map(args => git({ dest: '/mnt/copy', ...args })),
};

const signatures: Scenario = {
  ...options,
  name: 'git signatures',
  inspect: 'rm -rf /mnt/copy',
  steps: [{ gpg_allowlist: ['BC'] }, { gpg_allowlist: [''] }, { version: 'refs/remotes/origin/other' }].map(args =>
    git({ dest: '/mnt/copy', verify_commit: true, ...args }),
  ),
};

export const gitScenarios: readonly Scenario[] = [options, signatures];
