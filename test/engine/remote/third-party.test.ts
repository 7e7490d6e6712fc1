import { describe, expect, test } from 'vitest';
import * as z from 'zod';
import type { ModuleRuntime } from '../../../src/engine/remote/converge.ts';
import { runThirdParty } from '../../../src/engine/remote/third-party.ts';
import type { ExecutionContext } from '../../../src/engine/remote/targets.ts';
import type { Fields } from '../../../src/model/module.ts';

/** What happens, in order, where the module returns `fields`: in check mode the first, else the second. */
const ran = async (mode: { readonly check: boolean }, isGuarded: boolean, [foreseen, done]: readonly [Fields, Fields]) => {
  const log: string[] = [];
  const where = {
    target: { machine: { id: 'm', exclusive: (work: () => unknown) => work(), unsynced: [] }, usedBy: new Set(['a']) },
  } as unknown as ExecutionContext;
  const runtime = {
    guarded: () => isGuarded,
    permit: async () => void log.push('permit'),
    isPaced: async () => isGuarded,
    pace: (_module: unknown, work: () => unknown) => (log.push('turn'), work()),
    observations: { begin: () => ({}), end: () => undefined },
    acting: { begin: () => undefined, end: () => undefined },
  } as unknown as ModuleRuntime;
  const module = {
    kind: 'third-party',
    name: 'm',
    summary: '',
    args: z.looseObject({}),
    run: async (args: string, { check }: { readonly check: boolean }) => {
      log.push(`${check ? 'asked' : 'run'} ${args}`);
      return { changes: [], result: check ? foreseen : done };
    },
    job: () => expect.fail('nobody wants a job'),
  } as const;
  const { result } = await runThirdParty(
    { module, args: { a: 1 }, where, mode: { diff: false, ...mode }, variable: () => undefined },
    runtime,
  );
  return [...log, result];
};
const [CHANGED, SAME, SKIPPED] = [{ changed: true }, { changed: false }, { changed: false, skipped: true }];

test('elsewhere it simply runs', async () => {
  expect(await ran({ check: false }, false, [SAME, CHANGED])).toEqual(['run {"a": 1}', CHANGED]);
  expect(await ran({ check: true }, false, [CHANGED, SAME])).toEqual(['asked {"a": 1}', CHANGED]);
});
describe('on a guarded host', () => {
  test('one that would change nothing needs no permit, and is not run again', async () => {
    expect(await ran({ check: false }, true, [SAME, CHANGED])).toEqual(['turn', 'asked {"a": 1}', SAME]);
  });
  test.each([
    ['would change something', CHANGED],
    ['does not support check mode', SKIPPED],
    ['cannot tell', { failed: true }],
  ])('one that %s waits for its permit', async (_what, foreseen) => {
    expect(await ran({ check: false }, true, [foreseen, CHANGED])).toEqual([
      'turn',
      'asked {"a": 1}',
      'permit',
      'turn',
      'run {"a": 1}',
      CHANGED,
    ]);
  });
});
