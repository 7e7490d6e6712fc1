import { appendFileSync, lstatSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Event } from '../../../src/model/event.ts';
import { Site } from './_site.ts';

/** KPLAY_RANDOM_PLANS=1000 looks for longer, KPLAY_SEED elsewhere. */
const numRuns = Number(process.env['KPLAY_RANDOM_PLANS'] ?? 12);

const file = fc.constantFrom('f', 'f', 'g', 'd/f', 'l').map(name => `{{ root }}/${name}`);
const word = fc.constantFrom('one', 'two', '{{ v }}', '{{ r.stdout | default("none") }}', '{{ item | default("one") }}');
const mode = fc.constantFrom('0600', '0644');
const action = fc.oneof(
  fc.record({
    copy: fc.record({ dest: file, content: word.map(one => `${one}\n`), mode, force: fc.boolean() }, { requiredKeys: ['dest', 'content'] }),
  }),
  {
    weight: 3,
    arbitrary: fc.record({
      lineinfile: fc.record({ path: file, line: word, create: fc.boolean(), state: fc.constantFrom('present', 'present', 'absent') }),
    }),
  },
  fc.record({ replace: fc.record({ path: file, regexp: fc.constant('one'), replace: word }) }),
  fc.record({ file: fc.record({ path: file, mode }) }),
  fc.record({ file: fc.record({ path: fc.oneof(file, fc.constant('{{ root }}/d')), state: fc.constant('absent') }) }),
  fc.constant({ file: { path: '{{ root }}/d', state: 'directory' } }),
  fc.constant({ file: { path: '{{ root }}/l', src: '{{ root }}/f', state: 'link', force: true } }),
  fc.record({ stat: fc.record({ path: file }) }),
  fc.record({ set_fact: fc.record({ v: word }) }),
  file.map(path => ({ shell: `cat ${path}`, changed_when: false, failed_when: false })),
  file.map(path => ({ shell: { cmd: `echo two >> ${path}`, creates: path } })),
);
const keywords = fc.record(
  {
    register: fc.constant('r'),
    when: fc.constantFrom('r is changed', 'r.stat.exists | default(true)', 'v == "one"', 'inventory_hostname == "a"', 'true', 'true'),
    notify: fc.constant('handler'),
    loop: fc.constant(['one', 'two']),
    ignore_errors: fc.constant(true),
  },
  { requiredKeys: [] },
);
const task = fc.tuple(action, keywords).map(([one, more]): object => ({ ...one, ...more }));
const node = fc.oneof(
  { weight: 8, arbitrary: task },
  fc.record({ block: fc.array(task, { minLength: 1, maxLength: 2 }), rescue: fc.tuple(task) }),
  fc.constant({ meta: 'flush_handlers' }),
);
const there = fc.dictionary(fc.constantFrom('h/a/f', 'h/b/f', 'h/a/g', 'h/b/g', 'h/a/d/f'), fc.constantFrom('one\n', 'two\n', ''), {
  minKeys: 3,
});
const sites = fc.tuple(fc.array(node, { minLength: 2, maxLength: 7 }), there).map(([tasks, files]) => ({ tasks, files }));

const siteOf = ({ tasks, files }: { readonly tasks: readonly object[]; readonly files: Record<string, string> }): Site => {
  const handlers = [{ name: 'handler', lineinfile: { path: '{{ root }}/g', line: 'handled', create: true } }];
  return new Site(tasks, { files, play: { vars: { v: 'one', r: { changed: false } }, handlers } });
};
const outcomesIn = (stdout: string) =>
  stdout.split('\n').flatMap(line => {
    const event = line === '' ? undefined : (JSON.parse(line) as Event);
    return event?.type === 'outcome' ? event.outcome : [];
  });

test('on untouched hosts a plan never stops, ends as a plain run does, and what it knows is what the run does', async () => {
  const property = fc.asyncProperty(sites, async made => {
    const [site, twin] = [siteOf(made), siteOf(made)];
    await site.plan();
    expect(site.tree).toEqual(twin.tree);
    const [ran, plain] = [await site.apply('--json'), await twin.kplay('run', 'site.yml', '-i', 'hosts')];
    expect(ran.stdout + ran.stderr).not.toMatch(/not as planned|nothing was changed/);
    expect({ code: ran.code, tree: site.tree }).toEqual({ code: plain.code, tree: twin.tree });
    for (const { task: info, host, status } of outcomesIn(ran.stdout).filter(one => !one.task.handler)) {
      const planned = site.kept.tasks.find(({ at }) => at.line === info.at.line)?.prospects.find(({ hosts }) => hosts.includes(host));
      // Whether a command succeeds is never known.
      if (planned && planned.state !== 'unknown' && !planned.changes.some(({ key }) => key === 'command'))
        expect(STATUSES[planned.state], `${host} at line ${info.at.line}`).toContain(status);
    }
  });
  await fc.assert(property, { numRuns });
}, 3_600_000);
const STATUSES = {
  changes: ['changed', 'ignored', 'rescued'],
  nothing: ['ok', 'skipped', 'ignored', 'rescued'],
  fails: ['failed'],
  unreachable: [],
};

test('after any file that it would change was tampered with, it does nothing', async () => {
  const property = fc.asyncProperty(sites, fc.nat(), async (made, choice) => {
    const site = siteOf(made);
    await site.plan();
    const named = site.kept.tasks.flatMap(({ prospects }) => prospects.flatMap(({ changes }) => changes.flatMap(({ path }) => path ?? [])));
    const files = named.filter(path => lstatSync(path, { throwIfNoEntry: false })?.isFile());
    fc.pre(files.length > 0);
    const chosen = files[choice % files.length]!;
    appendFileSync(chosen, 'tampered\n');
    const before = site.tree;
    expect((await site.apply()).code, readFileSync(site.at('plan.json'), 'utf8')).toBe(6);
    expect(site.tree).toEqual(before);
  });
  await fc.assert(property, { numRuns });
}, 3_600_000);
