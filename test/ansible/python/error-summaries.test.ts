import { expect, test } from 'vitest';
import { withoutSummaries } from '../../../src/ansible/python/error-summaries.ts';

const summary = (kind: string, event: object, more: object = {}) => ({ __ansible_type: `${kind}Summary`, event, ...more }) as never;
const chained = { msg: 'copy failed.', chain: { msg_reason: 'why', follow: true, event: { msg: 'disk full' } } };

test('what modules of ansible-core 2.19 warn of is what playbooks saw before', () => {
  const warnings = [summary('Warning', { msg: 'careful' }), summary('Warning', chained), 'plain'];
  expect(withoutSummaries({ changed: true, warnings })).toEqual({
    changed: true,
    warnings: ['careful', 'copy failed: disk full', 'plain'],
  });
});
test('a message that ends with its cause is not made longer', () => {
  const event = { ...chained, msg: 'copy failed: disk full' };
  expect(withoutSummaries({ warnings: [summary('Warning', event)] })).toEqual({ warnings: ['copy failed: disk full'] });
});
test.each([
  [{ version: '3.0' }, { version: '3.0' }],
  [{ date: '2030-01-01' }, { date: '2030-01-01' }],
  [{}, { version: null }],
])('something deprecated, removed at %j', (at, told) => {
  const deprecator = { resolved_name: 'acme.tools.tool', type: 'module' };
  const deprecations = [summary('Deprecation', { msg: 'old' }, { deprecator, ...at })];
  expect(withoutSummaries({ deprecations })).toEqual({
    deprecations: [{ msg: 'old', collection_name: 'acme.tools', ...told, deprecator }],
  });
});
test('an error is its traceback, where the module sent one', () => {
  const exception = (event: object) => withoutSummaries({ exception: summary('Error', event) })['exception'];
  expect([exception({ msg: 'x', formatted_traceback: 'Traceback' }), exception({ msg: 'x' })]).toEqual([
    'Traceback',
    '(traceback unavailable)',
  ]);
});
