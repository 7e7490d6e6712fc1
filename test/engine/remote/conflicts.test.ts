import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sh } from '../../../src/hosts/shell/sh.ts';
import { type Options, runOn } from '../_run.ts';
import { type Habits, Machines } from './_machines.ts';

/* No lost update (docs/concepts/look-ahead.md, "Concurrent writers"), with kplay's own modules in real shells. */

type Data = Readonly<Record<string, unknown>>;
const isRoot = process.getuid?.() === 0;

const run = (machines: Machines, tasks: readonly Data[], options: Options = {}) =>
  runOn(machines, [{ hosts: 'all', gather_facts: false, tasks }], {
    isReal: true,
    hosts: { a: 'm1' },
    ...options,
  });
const statusesOf = ({ outcomes }: Awaited<ReturnType<typeof run>>): readonly string[] =>
  outcomes.flatMap(line => / (ok|changed|failed|skipped) \{/.exec(line)?.[1] ?? []);
/** Shell text that puts a program on the machine's PATH. */
const program = (
  name: string,
  text: string,
): string => sh`mkdir -p bin; printf '%s\n' '#!/bin/sh' ${text} >bin/${name}; chmod +x bin/${name}
`;
/** Runs `writer` once, after the observation and before the first act. */
const beforeFirstAct = (machines: Machines, writer: string): void => {
  machines.onRequest = script => {
    if (script.includes('kplay:')) return;
    machines.onRequest = () => undefined;
    machines.on('m1', writer);
  };
};
const addLine = (line: string, more: Data = {}): Data => ({ lineinfile: { path: 'x', line, create: true, ...more } });

const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBERERERERERERERERERERERERERERERERERERERERER';
const REPO = 'deb http://example.test/debian stable main';
const CRONTAB = program('crontab', 'if [ "$1" = -l ]; then cat x; else cat >x; fi');
const JOB = '#Ansible: j\n* * * * * root true\n';

interface Edit {
  readonly task: Data;
  readonly file?: string;
  readonly text?: string;
  readonly setup?: string;
}
const EDITS: Readonly<Record<string, Edit>> = {
  lineinfile: { task: addLine('mine') },
  'lineinfile with a backup': { task: addLine('mine', { backup: true }) },
  'lineinfile through a symlink': { task: addLine('mine', { path: 'link' }), setup: 'ln -s x link' },
  blockinfile: { task: { blockinfile: { path: 'x', block: 'mine', create: true } } },
  replace: { task: { replace: { path: 'x', regexp: 'first', replace: 'mine' } } },
  ini_file: { task: { ini_file: { path: 'x', section: 's', option: 'o', value: 'mine' } } },
  'cron with a crontab': { task: { cron: { name: 'j', job: 'true' } }, setup: CRONTAB },
  'cron with a file': { task: { cron: { name: 'j', job: 'true', user: 'root', cron_file: 'x' } }, file: 'etc/cron.d/x' },
  'cron that removes its file': { task: { cron: { name: 'j', state: 'absent', cron_file: 'x' } }, file: 'etc/cron.d/x', text: JOB },
  authorized_key: { task: { authorized_key: { user: 'root', key: KEY, path: 'x', manage_dir: false } } },
  known_hosts: { task: { known_hosts: { name: 'h', key: `h ${KEY}`, path: 'x' } } },
  'known_hosts that removes a host': { task: { known_hosts: { name: 'h', state: 'absent', path: 'x' } }, text: `h ${KEY}\n` },
  mount: { task: { mount: { path: '/mnt/x', src: 'none', fstype: 'tmpfs', state: 'present', fstab: 'x' } } },
  sysctl: { task: { sysctl: { name: 'a.b', value: '2', sysctl_file: 'x', reload: false } } },
  pam_limits: { task: { pam_limits: { domain: '*', limit_type: 'soft', limit_item: 'core', value: '0', dest: 'x' } } },
  hostname: { task: { hostname: { name: 'mine', use: 'redhat' } }, file: 'etc/sysconfig/network' },
  'apt_repository that adds': {
    task: { apt_repository: { repo: REPO, filename: 'x', update_cache: false } },
    file: 'etc/apt/sources.list.d/x.list',
  },
  'apt_repository that enables': {
    task: { apt_repository: { repo: REPO, update_cache: false } },
    file: 'etc/apt/sources.list',
    text: `# ${REPO}\n`,
  },
  'apt_repository that removes its file': {
    task: { apt_repository: { repo: REPO, state: 'absent', update_cache: false } },
    file: 'etc/apt/sources.list.d/x.list',
    text: `${REPO}\n`,
  },
  modprobe: {
    task: { modprobe: { name: 'mine', state: 'absent', persistent: 'absent' } },
    file: 'etc/modules-load.d/x.conf',
    text: 'mine\n',
  },
  containerd_config: { task: { containerd_config: { path: 'x', proxy_file: 'proxy', sandbox_image: 'pause:1' } }, text: 'version = 3\n' },
};
/** What the other process does to the file `$f`, and whether that was there. */
const WRITERS = {
  appends: { writer: 'echo "# other" >>$f', wasThere: true },
  creates: { writer: 'echo "# other" >$f', wasThere: false },
  removes: { writer: 'rm $f', wasThere: true },
  'changes the mode': { writer: 'chmod 640 $f', wasThere: true },
  'moves it behind a symlink': { writer: 'mv $f $f.moved; ln -s "${f##*/}.moved" $f', wasThere: true },
} as const;

/** A writer between the observation and the act gives what it gives before the run. */
const sameAsWrittenBefore = async (name: string, how: keyof typeof WRITERS, shell = 0): Promise<void> => {
  const { task, file = 'x', text = '# first\n', setup = '' } = EDITS[name]!;
  const { writer, wasThere } = WRITERS[how];
  const before = `${sh`f=${file}; mkdir -p "$(dirname $f)"`}\n${wasThere ? sh`printf %s ${text} >$f` : ''}\n${setup}`;
  // busybox prefers its own crontab to the one on PATH, and would write this machine's.
  const habits: Habits = { shell: setup === CRONTAB ? 0 : shell, hasOwnEtc: file.startsWith('etc/') };
  const write = `${sh`f=${file}`}; ${writer}`;
  const [raced, calm] = [new Machines([before], habits), new Machines([`${before}\n${write}`], habits)];
  beforeFirstAct(raced, write);
  const ran = await Promise.all([raced, calm].map(machines => run(machines, [task])));
  if (how === 'appends') expect(statusesOf(ran[0]!)).toEqual(['changed']);
  // A task with nothing to do sends no act.
  if (raced.acts.length === 0) return;
  const [racedEnd, calmEnd] = [raced, calm].map((machines, at) => ({
    statuses: statusesOf(ran[at]!),
    tree: machines.tree().map(line => line.replace(/\.\d+\.[\d-]+@[\d:]+~/, '.backup')),
  }));
  expect(racedEnd).toEqual(calmEnd);
};

describe.runIf(isRoot)('a change between the observation and the act is kept', { timeout: 120_000 }, () => {
  test.for(Object.keys(EDITS))('by %s', name => sameAsWrittenBefore(name, 'appends'));
  test.for(Object.keys(WRITERS) as (keyof typeof WRITERS)[])('where another process %s', how =>
    sameAsWrittenBefore('lineinfile with a backup', how, 2),
  );

  test('by any module, whatever the other process does', { timeout: 3_600_000 }, async () => {
    const [names, writers] = [
      fc.constantFrom(...Object.keys(EDITS)),
      fc.constantFrom(...(Object.keys(WRITERS) as (keyof typeof WRITERS)[])),
    ];
    const numRuns = Number(process.env['KPLAY_CONFLICT_RUNS'] ?? 200);
    await fc.assert(fc.asyncProperty(names, writers, fc.nat(2), sameAsWrittenBefore), { numRuns, endOnFailure: true });
  });
});

test('no line is lost to a writer that runs at any point, in a chain or not', { timeout: 3_600_000 }, async () => {
  const edit = fc.record({
    module: fc.constantFrom('lineinfile', 'blockinfile', 'ini_file', 'sysctl'),
    path: fc.constantFrom('x', 'x', 'y'),
  });
  const taskOf = ({ module, path }: { module: string; path: string }, at: number): Data => {
    const mine = `mine${at}.`;
    const args: Readonly<Record<string, Data>> = {
      lineinfile: { path, line: mine, create: true },
      blockinfile: { path, block: mine, marker: `# {mark} ${at}`, create: true },
      ini_file: { path, section: 's', option: mine, value: 1 },
      sysctl: { sysctl_file: path, name: mine, value: 1, reload: false },
    };
    return { [module]: args[module] };
  };
  const moments = fc.uniqueArray(fc.nat(20), { minLength: 3, maxLength: 8 });
  await fc.assert(
    fc.asyncProperty(
      fc.array(edit, { minLength: 3, maxLength: 6 }),
      moments,
      fc.constantFrom(1, 1000, 1000),
      async (edits, when, window) => {
        // The writer runs right after some of the programs with which kplay reads and writes files.
        const writer = sh`read n <count; echo $((n + 1)) >count
for at in ${when.map(String)}; do [ $n != $at ] || echo "# other $n" | tee -a x y >>written; done`;
        const programs = ['cat', 'cp', 'mv', 'stat'].map(name => program(name, `/usr/bin/${name} "$@"; rc=$?\n${writer}\nexit $rc`));
        const machines = new Machines([`echo 0 >count; touch x written\n${programs.join('')}`]);
        const ran = await run(machines, edits.map(taskOf), { window });
        expect(statusesOf(ran)).toEqual(edits.map(() => 'changed'));
        for (const file of ['x', 'y']) {
          const text = machines.on('m1', sh`cat ${file}; :`);
          expect(text.match(/# other \d+\n/g)?.join('') ?? '').toBe(machines.on('m1', 'cat written'));
          expect(text.match(/mine\d\./g)?.toSorted() ?? []).toEqual(edits.flatMap(({ path }, at) => (path === file ? [`mine${at}.`] : [])));
        }
      },
    ),
    { numRuns: Number(process.env['KPLAY_CONFLICT_RUNS'] ?? 200), endOnFailure: true },
  );
});

describe('a conflict', { timeout: 120_000 }, () => {
  test('that never ends fails the task, and leaves only what the other process wrote', async () => {
    const machines = new Machines([`touch x\n${program('check', 'echo other >>x')}`]);
    const { outcomes } = await run(machines, [addLine('mine', { validate: 'check %s', backup: true })]);
    expect(outcomes[0]).toMatch(/failed.*x was not written, because another process changed it after kplay read it \(20 attempts\)/);
    expect([machines.on('m1', 'cat x'), machines.on('m1', 'ls -A')]).toEqual(['other\n'.repeat(20), 'bin\nx\n']);
  });

  test('with a process that made the same edit is no change', async () => {
    const machines = new Machines();
    beforeFirstAct(machines, 'echo mine >x');
    expect(statusesOf(await run(machines, [addLine('mine')]))).toEqual(['ok']);
  });

  test('after a step that changed something is still a change', async () => {
    const machines = new Machines([program('sysctl', 'case $1 in -w) echo 2 >live; echo a.b=2 >x ;; *) cat live ;; esac')]);
    const ran = await run(machines, [{ sysctl: { name: 'a.b', value: '2', sysctl_file: 'x', sysctl_set: true, reload: false } }]);
    expect([statusesOf(ran), machines.on('m1', 'cat x')]).toEqual([['changed'], 'a.b=2\n']);
  });

  test.for<[string, Data]>([
    ['copy without force', { copy: { dest: 'x', content: 'mine', force: false } }],
    ['copy with a backup', { copy: { dest: 'x', content: 'mine', backup: true } }],
  ])('keeps a file that appeared before %s', async ([, task]) => {
    const machines = new Machines();
    beforeFirstAct(machines, 'echo other >x');
    await run(machines, [task]);
    expect(machines.on('m1', 'cat x*')).toContain('other\n');
  });

  test.for<[string, Data]>([
    ['file', { file: { path: 'x', mode: 'g+w' } }],
    ['copy', { copy: { dest: 'x', content: 'mine\n', mode: 'g+w' } }],
    ['lineinfile', addLine('mine', { mode: 'g+w' })],
  ])('keeps a chmod when %s applies a symbolic mode', async ([, task]) => {
    const machines = new Machines(['echo mine >x; chmod 644 x']);
    beforeFirstAct(machines, 'chmod o-r x');
    await run(machines, [task]);
    expect(machines.on('m1', 'stat -c %a x')).toBe('660\n');
  });

  test('keeps a private key that another process made first', async () => {
    const machines = new Machines(['openssl ecparam -name prime256v1 -genkey -noout -out theirs']);
    beforeFirstAct(machines, 'cp theirs key');
    await run(machines, [{ key_pair: { path: 'key', public_path: 'key.pub' } }]);
    expect(machines.on('m1', 'cat key; cat key.pub')).toBe(machines.on('m1', 'cat theirs; openssl pkey -in theirs -pubout'));
  });

  test.runIf(isRoot).for<[string, string, Data]>([
    ['mount', 'etc/fstab', { mount: { path: 'point', src: 'none', fstype: 'tmpfs', state: 'mounted' } }],
    ['apt-get', 'etc/apt/sources.list.d/x.list', { apt_repository: { repo: REPO, filename: 'x', update_cache_retries: 1 } }],
  ])('stops the rollback after %s has failed', async ([name, file, task]) => {
    const before = `mkdir -p etc/apt/sources.list.d point\n${program(name, sh`echo '# other' >>${file}; exit 1`)}`;
    const machines = new Machines([before], { hasOwnEtc: true });
    const { outcomes } = await run(machines, [task]);
    expect(outcomes[0]).toMatch(/failed.*another process changed it/);
    expect(machines.on('m1', sh`cat ${file}`)).toContain('# other\n');
  });

  test.runIf(isRoot).for(['cron with a crontab', 'hostname', 'modprobe', 'apt_repository that removes its file'])(
    'is not caused by bytes that are not UTF-8: %s',
    async name => {
      const { task, file = 'x', text = '', setup = '' } = EDITS[name]!;
      const before = sh`mkdir -p "$(dirname ${file})"; printf '# \351\000\n%s\n\n' ${text} >${file}` + `\n${setup}`;
      const machines = new Machines([name.startsWith('cron') ? before.replace('\\000', '') : before], { hasOwnEtc: true });
      expect(statusesOf(await run(machines, [task]))).toEqual(['changed']);
    },
  );
});

test('hosts that share a directory keep each other’s lines', { timeout: 120_000 }, async () => {
  // Without the lock, both would pass the check before either renames.
  const slowRename = program('mv', 'sleep .2; exec /usr/bin/mv "$@"');
  const machines = new Machines([slowRename, slowRename]);
  await run(machines, [addLine('{{ inventory_hostname }}', { path: '../x' })], { hosts: { a: 'm1', b: 'm2' }, forks: 2 });
  expect(machines.on('.', 'sort x')).toBe('a\nb\n');
});
