import { execFileSync } from 'node:child_process';
import { appendFileSync, chmodSync, copyFileSync, mkdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { started } from '../../cli/_kplay.ts';
import { Site } from './_site.ts';

const numRuns = Number(process.env['KPLAY_PLAN_INPUTS'] ?? 400);
const dest = '{{ root }}/out';

/** A way to read a file of the controller. The task gets `name` as a template, and `expression` for the same. */
interface Reader {
  readonly task: (name: string, expression: string) => object;
  /** The file that will be edited, if the name is `app`. */
  readonly file: string;
  readonly text?: string;
  readonly more?: Record<string, string>;
  /** A file that would take its place, or be added to it. */
  readonly rival?: string;
}
const SCRIPT = '#!/bin/sh\necho {}\n';
const READERS: Record<string, Reader> = {
  script: { task: name => ({ script: `${name}.sh one` }), file: 'app.sh', text: SCRIPT, rival: 'files/app.sh' },
  copy: { task: name => ({ copy: { src: `${name}.txt`, dest } }), file: 'files/app.txt' },
  directory: { task: name => ({ copy: { src: `d/${name}/`, dest } }), file: 'files/d/app/sub/one', rival: 'files/d/app/sub/two' },
  fragments: { task: name => ({ assemble: { src: `d/${name}`, dest, remote_src: false } }), file: 'files/d/app/1', rival: 'files/d/app/2' },
  archive: { task: name => ({ unarchive: { src: `${name}.tar`, dest: '{{ root }}' } }), file: 'app.tar' },
  template: { task: name => ({ template: { src: `${name}.j2`, dest } }), file: 'app.j2', rival: 'templates/app.j2' },
  'include of a template': {
    task: name => ({ template: { src: `${name}.j2`, dest } }),
    file: 'templates/parts/inner',
    more: { 'templates/app.j2': '{% if r.rc == 0 %}{% include "parts/inner" %}{% endif %}' },
  },
  lookup: {
    task: (_name, name) => ({ copy: { content: `{{ r.rc }}{{ lookup('file', ${name} ~ '.txt') }}`, dest } }),
    file: 'files/app.txt',
  },
  'lookup in a variable': {
    task: (_name, name) => ({ shell: `echo {{ text }} >${dest}`, vars: { text: `{{ lookup('template', ${name} ~ '.j2') }}` } }),
    file: 'templates/app.j2',
  },
  fileglob: {
    task: () => ({ copy: { src: '{{ one }}', dest }, with_fileglob: 'd/*', loop_control: { loop_var: 'one' } }),
    file: 'files/d/1',
    rival: 'files/d/2',
  },
  variables: { task: name => ({ include_vars: `${name}.yml` }), file: 'vars/app.yml', text: 'a: 1\n' },
  module: { task: () => ({ mine: {} }), file: 'library/mine', text: `${SCRIPT}# WANT_JSON\n` },
  module_utils: { task: () => ({ mine: {} }), file: 'module_utils/shared.py', more: { 'library/mine': `${SCRIPT}# WANT_JSON\n` } },
  plugin: {
    task: () => ({ shell: `echo {{ 1 | same }} >${dest}` }),
    file: 'filter_plugins/lib/data',
    more: { 'filter_plugins/same.mjs': 'export default { same: value => value };' },
  },
};

const NAMES = {
  literal: ['app', "'app'"],
  variable: ['{{ app }}', 'app'],
  result: ['{{ r.stdout }}', 'r.stdout'],
  'part of a result': ['a{{ r.stdout[1:] }}', "'a' ~ r.stdout[1:]"],
  item: ['{{ item }}', 'item'],
} as const;

/** Where the task stands. Files that it needs are added to `files`. */
type Place = (task: object, files: Record<string, string>, handlers: object[]) => object;
const when = 'r.rc == 0';
const PLACES: Record<string, Place> = {
  condition: task => ({ block: [task], when }),
  rescue: task => ({ block: [{ command: 'false' }], rescue: [task] }),
  include(task, files) {
    const name = `tasks${Object.keys(files).length}.yml`;
    files[name] = JSON.stringify([task]);
    return { include_tasks: name, when };
  },
  role(task, files) {
    const name = `role${Object.keys(files).length}`;
    files[`roles/${name}/tasks/main.yml`] = JSON.stringify([task]);
    return { include_role: { name }, when };
  },
};
const notifying: Place = (task, _files, handlers) => {
  handlers.push({ name: 'handler', ...task });
  return { command: 'true', notify: 'handler' };
};

const keyOf = <Key extends string>(record: Record<Key, unknown>) => fc.constantFrom(...(Object.keys(record) as Key[]));
const variants = fc.record({
  naming: keyOf(NAMES),
  isHandler: fc.boolean(),
  places: fc.array(keyOf(PLACES), { maxLength: 3 }),
  edit: fc.constantFrom('content', 'content', 'removal', 'rival'),
});

const write = (site: Site, name: string, text: string): void => {
  mkdirSync(dirname(site.at(name)), { recursive: true });
  writeFileSync(site.at(name), text);
};

test.for(Object.entries(READERS))('a changed input is refused before the first change: %s', { timeout: 3_600_000 }, async ([, reader]) => {
  const property = fc.asyncProperty(variants, async ({ naming, isHandler, places, edit }) => {
    const files = { [reader.file]: reader.text ?? 'one\n', ...reader.more, 'README.md': 'text' };
    const handlers: object[] = [];
    const [name, expression] = NAMES[naming];
    const own = reader.task(name, expression);
    const task = naming === 'item' && !('with_fileglob' in own) ? { ...own, loop: ['app'] } : own;
    const placed = places.reduce(
      (inner, place) => PLACES[place]!(inner, files, handlers),
      isHandler ? notifying(task, files, handlers) : task,
    );
    const first = { shell: 'touch {{ root }}/first; echo app', register: 'r' };
    const site = new Site([first, placed], { files, play: { hosts: 'a', vars: { app: 'app' }, handlers } });
    if (reader.file === 'app.tar') execFileSync('tar', ['cf', 'app.tar', 'README.md'], { cwd: site.dir });
    expect(await site.plan()).toMatchObject({ code: 0 });
    if (edit === 'rival' && reader.rival) write(site, reader.rival, reader.text ?? 'two\n');
    else if (edit === 'removal') rmSync(site.at(reader.file));
    else appendFileSync(site.at(reader.file), '\n');
    // Without its file, a playbook may not even compile.
    const { code, stderr } = await site.apply();
    expect([code, site.tree.length], stderr).toEqual([edit === 'removal' ? expect.toBeOneOf([4, 6]) : 6, 2]);
  });
  await fc.assert(property, { numRuns: Math.ceil(numRuns / Object.keys(READERS).length) });
});

const ASK = { command: 'echo app', register: 'r' };

test('other files may change, and inputs may be touched', async () => {
  const files = { 'app.j2': 'one', 'other.j2': 'one', 'notes.txt': 'one' };
  const site = new Site([ASK, { template: { src: '{{ item }}.j2', dest }, loop: ['app'], when }], { files });
  await site.plan();
  for (const name of ['other.j2', 'notes.txt', 'new.txt']) write(site, name, 'two');
  utimesSync(site.at('app.j2'), 1, 1);
  expect(await site.apply()).toMatchObject({ code: 0, stderr: '' });
});

test('the refusal names the file, and the plan runs once the file is restored', async () => {
  const site = new Site([{ script: 'do.sh' }], { files: { 'do.sh': SCRIPT } });
  chmodSync(site.at('do.sh'), 0o644);
  await site.plan();
  expect(readFileSync(site.at('plan.json'), 'utf8')).not.toContain(site.at('do.sh'));
  chmodSync(site.at('do.sh'), 0o755);
  expect(await site.apply()).toMatchObject({ code: 6, stderr: expect.stringContaining('changed on the controller: ./do.sh') });
  chmodSync(site.at('do.sh'), 0o644);
  expect((await site.apply()).code).toBe(0);
});

test('a value of -e that only an unknown include uses', async () => {
  const site = new Site([ASK, { include_tasks: 'more.yml', when }], { files: { 'more.yml': '- command: echo {{ version }}' } });
  await site.plan('-e', 'version=1');
  expect(await site.apply('-e', 'version=2')).toMatchObject({ code: 6, stderr: expect.stringContaining('-e version') });
  expect((await site.apply('-e', 'version=1')).code).toBe(0);
});

describe('during the run', () => {
  test('a file that the plan could not foresee is not used if it has changed since the plan', async () => {
    const site = new Site([ASK, { copy: { src: '{{ r.stdout }}', dest } }]);
    await site.plan();
    // The clock of file times is coarser than Date.now().
    const plannedMs = Date.now();
    await vi.waitFor(() => (write(site, 'app', 'new'), expect(statSync(site.at('app')).ctimeMs).toBeGreaterThan(plannedMs)));
    await vi.waitFor(() => expect(Date.now()).toBeGreaterThan(statSync(site.at('app')).ctimeMs));
    expect(await site.apply()).toMatchObject({ code: 2, stdout: expect.stringContaining('app has changed since the plan') });
    expect(site.tree).toHaveLength(2);
  });

  test('a file that the run itself writes is used', async () => {
    // Writes until the file's time, which lags behind the clock, is later than the start of the run.
    const shell = 'now=$(date +%s%N); until echo made >made && [ "$(date -r made +%s%N)" -gt "$now" ]; do :; done';
    const make = { shell, args: { chdir: '{{ playbook_dir }}' }, run_once: true };
    const site = new Site([make, { copy: { src: 'made', dest } }]);
    await site.plan();
    expect([(await site.apply()).code, readFileSync(site.at('h/a/out'), 'utf8')]).toEqual([0, 'made\n']);
  });

  test('a script that is edited before its turn is not run', async () => {
    const edit = { shell: 'echo "touch {{ root }}/edited" >>{{ playbook_dir }}/do.sh', changed_when: false };
    const site = new Site([edit, { script: 'do.sh' }], { files: { 'do.sh': SCRIPT }, play: { hosts: 'a' } });
    await site.plan();
    expect([(await site.apply()).code, site.tree.length]).toEqual([2, 2]);
  });
});

describe('a plan runs once', () => {
  const planned = async (): Promise<Site> => {
    const site = new Site([{ shell: 'echo x >> {{ root }}/log' }]);
    await site.plan();
    return site;
  };

  test('when several runs start together, each with journals of its own', async () => {
    const site = await planned();
    const runs = [1, 2, 3].map(number => started(site.dir, ['run', '--plan', 'plan.json'], { XDG_STATE_HOME: site.at(`state${number}`) }));
    const codes = await Promise.all(runs.map(async ({ ran }) => (await ran).code));
    expect([codes.toSorted(), readFileSync(site.at('h/a/log'), 'utf8')]).toEqual([[0, 6, 6], 'x\n']);
  });

  test('when its file was copied', async () => {
    const site = await planned();
    copyFileSync(site.at('plan.json'), site.at('copy.json'));
    expect((await site.apply()).code).toBe(0);
    expect(await site.kplay('run', '--plan', 'copy.json')).toMatchObject({
      code: 6,
      stderr: expect.stringContaining('was already applied'),
    });
  });
});
