import { expect, test } from 'vitest';
import type { Fields } from '../../../src/model/module.ts';
import { combine, outcomeOf, type Result } from '../../../src/engine/result/result.ts';

const outcome = (result: Result): string => JSON.stringify(outcomeOf({} as never, 'a', result, 'failed'));
const told = (fields: Fields): string => outcome({ fields, changes: [] });

test.for([true, 'yes', 1])('what a module asks to hide with %j is hidden', hidden => {
  expect(told({ msg: 'secret', _ansible_no_log: hidden })).not.toContain('secret');
  expect(told({ results: [{ msg: 'secret', _ansible_no_log: hidden }] })).not.toContain('secret');
});
test('where one item of a loop is hidden, the others are told', () => {
  const failed = (fields: Fields): Result => ({
    fields: { failed: true, ...fields },
    changes: [],
    message: String(fields['msg']),
    hint: String(fields['msg']),
  });
  const loop = outcome(combine([failed({ msg: 'secret', _ansible_no_log: true }), failed({ msg: 'known' })]));
  expect(loop).not.toContain('secret');
  expect(loop).toContain('known');
  expect(loop).toContain('"results":[{"censored"');
});
test.for([false, '', 0, null])('what a module does not ask to hide, with %j, is told', hidden => {
  expect(told({ msg: 'known', _ansible_no_log: hidden })).toContain('known');
});
