import { expect, test } from 'vitest';
import { type Scope, TaintTracker, withVariables, wrapScope } from '../../../src/ansible/value/scope.ts';
import type { Value } from '../../../src/ansible/value/value.ts';
import { layeredScope } from '../../../src/ansible/vars/layered.ts';
import { failure, templar } from './_templar.ts';

const engine = templar();
const none = new Map<string, Value>();
/** `fromHost` is what a host said, `own` what the user wrote. */
const scope = layeredScope(
  [
    { vars: new Map([['own', 'true']]), final: false },
    { vars: new Map([['fromHost', 'true']]), final: true, isTainted: () => true },
  ],
  (value, inner) => engine.resolve(value, inner, { as: 'variable' }),
  { lookup: () => undefined, names: () => [] },
  new TaintTracker(),
);
const others = withVariables(scope, new Map([['other', 1]]));

test.each<[string, Scope]>([
  ['itself', scope],
  ['with more variables', others],
  ['with more variables that templates see', scope.withTopLayer(none, () => false)],
  ['as other hosts see it', scope.lenient()],
  ['wrapped twice', wrapScope(others, { names: () => [] })],
])('text from a host is never evaluated as a condition: a scope %s', (_, seen) => {
  expect(engine.condition('{{ own }}', seen)).toBe(true);
  expect(failure(() => engine.condition('{{ fromHost }}', seen)).message).toBe('Conditional is marked as unsafe, and cannot be evaluated.');
});
