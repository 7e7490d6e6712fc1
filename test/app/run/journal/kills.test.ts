import { mkdirSync, readdirSync, readFileSync, statSync, watch } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Ran } from '../../../cli/_kplay.ts';
import { logs, Site } from './_site.ts';

const KILLS = Number(process.env['KPLAY_KILLS'] ?? 12);
const HOSTS = ['a', 'b', 'c'];

/** Each command logs its name, and what it has of earlier ones. */
const command = (name: string, { has = '', next = 'true', ...keywords }: Record<string, unknown> = {}): object => ({
  name,
  shell: `${logs(`${name} ${String(has)}`)}; ${String(next)}`,
  ...keywords,
});
const file = (name: string, content: string, keywords: object = {}): object => ({
  copy: { dest: `{{ inventory_hostname }}.${name}.conf`, content },
  ...keywords,
});
const TASKS = [
  { stat: { path: '{{ inventory_hostname }}.first.conf' }, register: 'before' },
  file('first', 'one', { notify: 'reload', register: 'first' }),
  command('fresh', { when: 'not before.stat.exists and first is changed', next: 'echo x y z', register: 'words' }),
  { set_fact: { items: '{{ words.stdout.split() }}' } },
  command('each', { has: '{{ item }}', next: 'echo {{ item }}{{ item }}', loop: '{{ items }}', register: 'each' }),
  file('{{ item.item }}', '{{ item.stdout }}', { loop: '{{ each.results }}', notify: 'restart' }),
  { lineinfile: { path: '{{ inventory_hostname }}.first.conf', line: 'two' } },
  { meta: 'flush_handlers' },
  {
    block: [file('block', 'in'), command('fails', { next: '[ {{ inventory_hostname }} = a ] || exit 7' }), command('behind')],
    rescue: [command('rescue', { has: '{{ ansible_failed_result.rc }}' }), file('rescued', 'yes', { notify: 'last' })],
    always: [command('always')],
  },
  command('once', { run_once: true, next: 'echo shared', register: 'once' }),
  command('ignored', { next: 'exit 3', ignore_errors: true, register: 'ignored' }),
  { group_by: { key: 'rc_{{ ignored.rc }}' } },
  { include_tasks: 'more.yml', loop: [1, 2], when: "inventory_hostname != 'b'" },
  { file: { path: '{{ inventory_hostname }}.block.conf', state: 'absent' }, notify: 'last' },
  command('end', { has: '{{ once.stdout }} {{ group_names | join }}' }),
];
const HANDLERS = ['reload', 'restart', 'last'].map(name => command(name));
const MORE = JSON.stringify([command('more', { has: '{{ item }}' }), file('more{{ item }}', 'more')]);
const PLAYS = [{}, { serial: 2 }, { strategy: 'free' }];
/** Whoever answers for these cannot tell how they ended, or which item it was. */
const NEEDED = ['fresh', 'each', 'fails', 'once', 'ignored', 'more'];

const siteOf = (play: object): Site => new Site(TASKS, { ...play, handlers: HANDLERS }, HOSTS, { 'more.yml': MORE });
const endOf = (site: Site, { code, stdout }: Ran): object => ({
  code,
  recap: stdout.slice(stdout.indexOf('PLAY RECAP')),
  logs: HOSTS.map(host => [...new Set(site.log(host))]),
  files: readdirSync(site.dir)
    .filter(name => name.endsWith('.conf'))
    .map(name => [name, readFileSync(join(site.dir, name), 'utf8')]),
});

/** Kills kplay once its journal has grown by so much, which does not depend on how fast the machine is. */
const killed = async (site: Site, args: readonly string[], bytes: number): Promise<Ran> => {
  mkdirSync(site.journals, { recursive: true });
  const size = (): number => (readdirSync(site.journals).length > 0 ? statSync(site.journal).size : 0);
  const limit = size() + bytes;
  const { child, ran } = site.start(['run', ...args]);
  const watcher = watch(site.journals, () => void (size() > limit && child.kill('SIGKILL')));
  return await ran.finally(() => watcher.close());
};

/** Looks at the hosts as a user would. `again` gets `host command` for what has run and is to run again. */
const answersTo = (site: Site, { stdout }: Ran, again: string[]): readonly string[] =>
  [...stdout.matchAll(/^ +([\w, ]+): "(\w+)" \((\S+)\) was interrupted/gm)].flatMap(([, hosts = '', name = '', place]) =>
    hosts.split(', ').flatMap(host => {
      const hasRun = site.log(host).some(line => line.split(' ')[0] === name);
      if (hasRun && !NEEDED.includes(name)) return ['--take-as-done', `${place}@${host}`];
      if (hasRun) again.push(`${host} ${name}`);
      return ['--run-again', `${place}@${host}`];
    }),
  );

test.for(PLAYS)(
  'killed runs end as an undisturbed one does, and run no command twice unasked: %j',
  { timeout: 3_600_000 },
  async (play, { annotate }) => {
    const calm = siteOf(play);
    const undisturbed = endOf(calm, await calm.run());
    expect(undisturbed).toMatchObject({
      code: 0,
      logs: [expect.arrayContaining(['fresh', 'reload', 'each z', 'more 2']), expect.arrayContaining(['rescue 7']), expect.anything()],
    });
    const bytes = statSync(calm.journal).size;
    let [kills, runs, asked] = [0, 0, 0];
    for (; kills < KILLS / PLAYS.length; runs++) {
      const site = siteOf(play);
      // The golden ratio spreads them evenly, however many there will be.
      const part = (runs * 0.618_034 + 0.2 + PLAYS.indexOf(play) / 7) % 1;
      const told = `killed at ${Math.round(part * 100)} %`;
      let ran = await killed(site, ['site.yml'], bytes * part);
      if (ran.code === 0) continue;
      kills++;
      const again: string[] = [];
      for (let sitting = 1; ran.code !== 0; sitting++) {
        expect([told, ran.code, sitting < 9], ran.stdout + ran.stderr).toEqual([told, expect.toBeOneOf([-1, 6]), true]);
        const args = ['--resume', ...(ran.code === 6 ? answersTo(site, ran, again) : [])];
        asked += Number(ran.code === 6);
        // Every third is killed again, while it replays or behind that.
        ran = await (runs % 3 === 1 && sitting === 1 ? killed(site, args, bytes * part * 0.9) : site.kplay('run', ...args));
        kills += Number(ran.code === -1);
      }
      // It may have been killed when all was done.
      expect([told, endOf(site, ran.stdout === '' ? await site.kplay('runs', 'show') : ran)]).toEqual([told, undisturbed]);
      const twice = HOSTS.flatMap(host =>
        site.log(host).flatMap((line, at, all) => (all.indexOf(line) < at ? [`${host} ${line.split(' ')[0]}`] : [])),
      );
      for (const one of again) if (twice.includes(one)) twice.splice(twice.indexOf(one), 1);
      expect([told, twice]).toEqual([told, []]);
    }
    await annotate(`${kills} kills in ${runs} runs, ${asked} stops to ask`);
  },
);
