import { expect, test } from 'vitest';
import { changesIn, fieldsIn } from '../../../src/ansible/python/module-output.ts';

const printed = (stdout: string, more: object = {}) => fieldsIn({ rc: 0, stdout, stderr: '', ...more });

test('the result is found between other lines', () => {
  expect(printed('hello\n{"changed": true,\n "stdout": "a\\nb\\n"}\n')).toEqual({
    changed: true,
    stdout: 'a\nb\n',
    stdout_lines: ['a', 'b'],
  });
  expect(printed('{"rc": 0}\nbye')['warnings']).toEqual(['Module invocation had junk after the JSON data: bye']);
});
test('a status that is not zero is a failure, unless the module says otherwise', () => {
  expect(printed('{"rc": 2}')).toMatchObject({ failed: true });
  expect(printed('{"rc": 2, "failed": false}')).toMatchObject({ failed: false });
});
test.each([
  ['Traceback (most recent call last): …', 'No start of json char found'],
  ['{"a": ', 'No end of json char found'],
  ['{"a" 1}', "Expected ':'"],
  [String.raw`{"a": ["\udce4"]}`, 'returned non UTF-8 data in the JSON response'],
])('%j is a failure with all that was printed', (stdout, reason) => {
  const fields = printed(stdout, { rc: 1, stderr: 'why' });
  expect(fields).toMatchObject({ failed: true, rc: 1, module_stdout: stdout, module_stderr: 'why' });
  expect(fields['msg']).toContain(reason);
});
test('what belongs to Ansible itself stays out, and results that are no list get another name', () => {
  expect(printed('{"_ansible_verbose": true, "results": {"a": 1}}')).toEqual({ ansible_module_results: { a: 1 } });
});
test('differences are texts, or fields by name', () => {
  const changes = (diff: unknown) => changesIn('m', { changed: true, diff: diff as never });
  expect(changes({ before: 'a', after: 'b', after_header: '/x' })).toEqual([{ path: '/x', key: 'content', before: 'a', after: 'b' }]);
  expect(changes([{ before: { mode: 1, same: 2 }, after: { mode: 3, same: 2 } }])).toEqual([{ key: 'mode', before: 1, after: 3 }]);
  expect(changes({ prepared: 'text' })).toEqual([{ key: 'prepared', before: null, after: 'text' }]);
  expect(changes(undefined)).toEqual([{ key: 'm', before: null, after: null }]);
  expect(changesIn('m', { changed: false, diff: { before: 'a', after: 'b' } })).toEqual([]);
});
