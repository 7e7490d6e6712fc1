import { describe, expect, test } from 'vitest';
import type { Outage, PacedAct } from '../../../src/cluster/guard/pacer.ts';
import { Pacing } from '../../../src/cluster/guard/pacing.ts';
import type { PermitOptions } from '../../../src/cluster/guard/permit-types.ts';
import { Permits } from '../../../src/cluster/guard/permits.ts';
import { PATIENCE_MS } from '../../../src/cluster/guard/turns.ts';
import { catalog } from '../../../src/tasks/index.ts';
import { still } from './_still.ts';
import type { State } from './_world.ts';

const at = { file: 'p.yml', line: 3, col: 5 };
const HOSTS = ['h1', 'h2', 'h3'];
const THREE = { h1: 'up', h2: 'up', h3: 'up' } as const;
const silent = (): void => undefined;
type Work = (host: string) => Promise<unknown>;

describe.for([
  ['etcd_quorum', 'etcds', 'etcd'],
  ['apiserver', 'masters', 'the API server'],
] as const)('under %s', ([guard, group, component]) => {
  const setUp = (members: Readonly<Record<string, State>> = THREE) => {
    const { world, time } = still(guard, members);
    const seen = { started: new Map<string, number>(), fewest: Infinity, warnings: [] as string[], alone: [] as string[] };
    const set = (host: string, state: State): void => {
      world.part(host)!.state = state;
      seen.fewest = Math.min(seen.fewest, world.parts.filter(part => part.state === 'up').length);
    };
    const batchOf = (name: string, outages = new Map<string, Outage>(), overrides: readonly string[] = []) => {
      const ask = world.senses(name, HOSTS, () => 1);
      const options: PermitOptions = {
        byGroup: new Map([[group, guard]]),
        nameIn: (_group, host) => HOSTS.find(member => member === host),
        guardsUsed: new Map(),
        overrides: new Set(overrides),
        onOverride: silent,
        clock: time,
        signal: new AbortController().signal,
        alone: { detach: host => seen.alone.push(host), attach: silent },
      };
      const permits = new Permits(options);
      const pacing = new Pacing({ ...options, outages, warn: message => seen.warnings.push(message) }, permits);
      const act = (host: string, more: Partial<PacedAct> = {}): PacedAct => ({
        host,
        written: undefined,
        disruptive: false,
        ask,
        waiting: silent,
        task: { name: 'make', at },
        ...more,
      });
      const run = (host: string, work: Work, more?: Partial<PacedAct>): Promise<unknown> =>
        pacing.run(act(host, more), () => {
          seen.started.set(more?.delegate ?? host, time.tick());
          return work(more?.delegate ?? host);
        });
      /** One host's play: its error, if any. */
      const play = async (host: string, ...tasks: readonly Work[]): Promise<string> => {
        try {
          for (const work of tasks) await run(host, work);
          await permits.leave(host, 'play', silent);
          return '';
        } catch (error) {
          return (error as Error).message;
        } finally {
          await permits.drop(host);
        }
      };
      const all = (...tasks: readonly Work[]): Promise<string[]> =>
        Promise.all(HOSTS.map(host => play(host, ...tasks))).finally(() => pacing.close());
      return { permits, pacing, act, run, play, all, ask };
    };
    const stop: Work = async host => set(host, 'down');
    const start: Work = async host => time.at(time.tick() + 3_000, () => set(host, 'up'));
    const restart: Work = host => stop(host).then(() => start(host));
    return { world, time, seen, batchOf, stop, start, restart, ...batchOf('run') };
  };
  const TOOK_DOWN = `${guard}: task "make" (p.yml:3:5) stopped ${component} on h1, and it did not recover within 120 s`;

  test('a restart that nothing announces goes to one member at a time, and the hosts stay in step', async () => {
    const { time, all, restart, seen } = setUp();
    expect(await time.until(all(restart, restart))).toEqual(['', '', '']);
    expect(seen).toMatchObject({ fewest: 2, warnings: [], alone: [] });
  });

  test('a member that stays down stops the run, with the name of the task', async () => {
    const { time, all, stop, seen } = setUp();
    expect(await time.until(all(stop))).toEqual([TOOK_DOWN, TOOK_DOWN, TOOK_DOWN]);
    expect([...seen.started.keys()]).toEqual(['h1']);
  });

  test('so does one that other hosts can reach no more', async () => {
    const { world, time, all, seen } = setUp();
    expect(await time.until(all(async host => (world.part(host)!.isBlocked = true)))).toEqual([TOOK_DOWN, TOOK_DOWN, TOOK_DOWN]);
    expect([...seen.started.keys()]).toEqual(['h1']);
  });

  test('also where the task fails, and the next member is in a later batch', async () => {
    const { time, batchOf, stop, seen } = setUp();
    const outages = new Map<string, Outage>();
    const fails: Work = host => stop(host).then(() => Promise.reject(new Error('exit 1')));
    expect(await time.until(batchOf('run', outages).play('h1', fails))).toBe('exit 1');
    expect(await time.until(batchOf('run', outages).play('h2', fails))).toBe(TOOK_DOWN);
    expect(seen.fewest).toBe(2);
  });

  test('and where one host loops over delegates', async () => {
    const { time, run, stop, seen } = setUp();
    await time.until(run('bastion', stop, { delegate: 'h1' }));
    await expect(time.until(run('bastion', stop, { delegate: 'h2' }))).rejects.toThrow(TOOK_DOWN);
    expect(seen.fewest).toBe(2);
  });

  test('unless it is overridden', async () => {
    const { time, batchOf, stop } = setUp();
    expect(await time.until(batchOf('run', new Map(), [`${guard}@h1`]).play('h1', stop))).toBe('');
  });

  test('a host whose member is down goes on alone, so that a later task can start it', async () => {
    const { time, all, stop, start, seen } = setUp();
    expect(await time.until(all(stop, start))).toEqual(['', '', '']);
    expect(seen).toMatchObject({ fewest: 2, alone: HOSTS });
  });

  test('nothing is refused on a degraded cluster, and the member that is down is repaired first', async () => {
    const degraded = setUp({ ...THREE, h3: 'down' });
    expect(await degraded.time.until(degraded.all(() => Promise.resolve()))).toEqual(['', '', '']);
    expect(degraded.seen.warnings).toEqual([expect.stringContaining('h3 not healthy')]);

    const { time, all, restart, seen } = setUp({ ...THREE, h3: 'down' });
    expect(await time.until(all(restart))).toEqual(['', '', '']);
    expect(seen.fewest).toBe(2);
  });

  test('a member that hangs may be stopped for good', async () => {
    const { time, play, stop } = setUp({ ...THREE, h3: 'frozen' });
    expect(await time.until(play('h3', stop))).toBe('');
  });

  test('nothing is paced in a bootstrap, and everything after it', async () => {
    const { time, all, start, restart, seen } = setUp({ h1: 'down', h2: 'down', h3: 'down' });
    await time.until(all(host => start(host).then(() => time.wait(5_000))));
    expect(new Set(seen.started.values()).size).toBe(1);
    seen.fewest = 3;
    await time.until(all(restart));
    expect(seen.fewest).toBe(2);
  });

  test('commands that wait for each other start after a while, with a warning', async () => {
    const { time, all, seen } = setUp();
    const barrier: Work = async () => {
      while (seen.started.size < 3) await time.wait(1_000);
    };
    expect(await time.until(all(barrier))).toEqual(['', '', '']);
    expect([...seen.started.values()].map(ms => Math.floor(ms / PATIENCE_MS))).toEqual([0, 1, 2]);
    expect(seen.warnings).toEqual([expect.stringContaining('`guard: none`'), expect.stringContaining('`guard: none`')]);
  });

  test('but not while the slow one has its member down', async () => {
    const { time, all, stop, start, seen } = setUp();
    const slow: Work = async host => {
      await stop(host);
      await time.wait(2.5 * PATIENCE_MS);
      await start(host);
    };
    expect(await time.until(all(slow))).toEqual(['', '', '']);
    expect(seen).toMatchObject({ fewest: 2, warnings: [] });
  });

  test('actions that are delegated to one member share its turn', async () => {
    const { time, run } = setUp();
    await time.until(Promise.all(['n1', 'n2', 'n3'].map(host => run(host, () => time.wait(10_000), { delegate: 'h1' }))));
    expect(time.tick()).toBeLessThan(20_000);
  });

  test("an action waits for a permit's holder, and does not start if that member stays down", async () => {
    const { time, permits, act, play, stop, seen } = setUp();
    await time.until(permits.acquire(act('h1', { disruptive: true })).then(() => stop('h1')));
    const errors = await time.until(Promise.all([play('h2', stop), play('h1')]));
    expect(errors).toEqual([expect.stringContaining('h1 did not recover'), expect.stringContaining('h1 did not recover')]);
    expect(seen.fewest).toBe(2);
  });

  test.for([0, 20, 1_000, 3_020, 5_000])('two runs take turns, %i ms apart', async delayMs => {
    const { time, all, batchOf, restart, seen } = setUp();
    const late: Work = host => time.wait(2_500).then(() => restart(host));
    const errors = await time.until(Promise.all([all(restart), time.wait(delayMs).then(() => batchOf('other').all(late))]));
    expect([errors.flat().join(''), seen.fewest]).toEqual(['', 2]);
  });

  test('`guard: none` is not paced, and is not blamed on the next task', async () => {
    const { time, all, run, stop, seen } = setUp();
    await time.until(Promise.all(HOSTS.map(host => run(host, () => Promise.resolve()))));
    await time.until(Promise.all(HOSTS.map(host => run(host, stop, { written: { value: 'none', at } }))));
    expect(seen.fewest).toBe(0);
    expect(await time.until(all(() => Promise.resolve()))).toEqual(['', '', '']);
  });

  test.for<[module: string, args: Record<string, unknown>, isPaced: boolean]>([
    ['command', { cmd: 'uptime' }, true],
    ['sysctl', { name: 'a' }, true],
    ['systemd', { name: 'ufw', state: 'started' }, true],
    ['wait_for', { port: 1 }, false],
    ['uri', { method: 'GET' }, false],
    ['uri', { method: 'POST' }, true],
    ['copy', { dest: '/etc/motd' }, false],
    ['copy', { dest: '/srv/tls/member.crt.txt' }, false],
    ['copy', { dest: '/srv/tls/member.crt' }, true],
    ['copy', { dest: '/etc/motd', validate: 'check %s' }, true],
    ['template', { dest: '/tmp/../srv//tls/member.crt' }, true],
    ['lineinfile', { path: '~/notes' }, true],
    ['lineinfile', { path: '/etc/hosts' }, true],
    ['unarchive', { dest: '/' }, true],
    ['file', { path: '/srv/tls/', mode: '0' }, true],
    ['file', { path: '/srv/link', state: 'absent' }, true],
  ])('%s %j is paced: %s', async ([module, args, isPaced]) => {
    const { time, pacing, act, ask } = setUp();
    const writes = catalog().get(module)?.writes?.(args);
    expect(await time.until(pacing.concerns(act('h1', { writes }), () => ask))).toBe(isPaced);
    expect(await time.until(pacing.concerns(act('n1', { writes }), () => ask))).toBe(false);
  });

  test('a wait under a written guard needs no permit: the first member of a new cluster is up before the others', () => {
    const { permits, act } = setUp();
    const written = { value: guard, at };
    expect([permits.wouldNeed(act('h1', { written, writes: [] })), permits.wouldNeed(act('h1', { written }))]).toEqual([false, true]);
  });
});
