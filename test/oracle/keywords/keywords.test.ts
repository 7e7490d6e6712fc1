import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { askOracle, oracleBin } from '../../ansible/yaml/_oracle.ts';
import { Bench } from '../random/_bench.ts';
import { CASES } from './_cases.ts';
import { compareCases } from './_compare-cases.ts';
import { LOOP_CONTROL_ROWS, PLAY_ROWS, STATIC_KEYWORDS, TASK_ROWS } from './_rows.ts';

const COUNT = Number(process.env['KPLAY_KEYWORD_CASES'] ?? CASES.length);

/** The cases that are meant to differ, by their row in docs/reference/ansible-differences.md. */
const INTENDED: readonly (readonly [string, RegExp])[] = [
  ['Ansible ends the run', /^action \/ (item|items|no items|undefined)|^(throttle|notify) \/ .*omit|^failed_when \/ item or omit/],
  ['a play keyword is undefined', /^(gather_subset|gather_timeout|strategy) \/ (registered|undefined)|^gather_timeout \/ other/],
  ['omit fails in Ansible', /^debugger \/ .*omit|^args \/ item or omit/],
  ['omit is inherited', /^(become_\w+|connection|remote_user|port|timeout|delegate_to) \/ omit \/ (?!task|handler|include)/],
  ['an undefined variable is ignored', /^ignore_(errors|unreachable) \/ undefined \//],
  ['items', /^delegate_to \/ item or omit/],
  ['templated tags', /^tags \/ (variable|item|registered|undefined) \/ (role|play|apply|handler)/],
  ['subsets in one string', /^gather_subset \/ other variable/],
  ['banners of a free play', /^strategy \/ (literal|variable|own result)/],
];

const LIST_KEYWORDS = `
import json
from ansible.playbook.block import Block
from ansible.playbook.handler import Handler
from ansible.playbook.loop_control import LoopControl
from ansible.playbook.play import Play
from ansible.playbook.role.include import RoleInclude
print(json.dumps(sorted({name for owner in (Block, Handler, LoopControl, Play, RoleInclude) for name in owner.fattributes})))
`;

test.runIf(oracleBin)('every keyword of ansible-core has a row', () => {
  const rows = [TASK_ROWS, LOOP_CONTROL_ROWS, PLAY_ROWS, STATIC_KEYWORDS].flatMap(Object.keys);
  expect(rows.toSorted()).toEqual(askOracle(LIST_KEYWORDS, null));
});

// The rows of `become` need sudo and su without a password.
test.runIf(oracleBin && process.getuid?.() === 0)(
  'keywords have the effect that they have in Ansible',
  { timeout: 3_600_000 },
  async () => {
    const bench = new Bench(oracleBin!);
    onTestFinished(() => bench.end());
    const count = Math.min(COUNT, CASES.length);
    const [sample = []] = fc.sample(fc.subarray([...CASES], { minLength: count, maxLength: count }), 1);
    const found = await compareCases(bench, sample);
    const isIntended = (title: string): boolean => INTENDED.some(([, titles]) => titles.test(title));
    expect.soft([...found].filter(([title, lines]) => lines.length > 0 && !isIntended(title))).toEqual([]);
    const stale = INTENDED.filter(([, titles]) => ![...found].some(([title, lines]) => lines.length > 0 && titles.test(title)));
    if (count === CASES.length) expect.soft(stale, 'meant to differ, and does not').toEqual([]);
  },
);
