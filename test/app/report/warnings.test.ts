import { expect, test } from 'vitest';
import { Warnings } from '../../../src/app/report/warnings.ts';

const told = (tell: (warnings: Warnings) => void, deprecations = true): string => {
  let text = '';
  tell(new Warnings(more => (text += more), { color: false, deprecations }));
  return text;
};

test('each warning is told once, in lines of 79 columns', () => {
  const message = `Could not match supplied host pattern, ignoring: ${'host '.repeat(8)}`;
  const text = told(warnings => [message, message].forEach(one => warnings.print(one)));
  expect(text).toBe('[WARNING]: Could not match supplied host pattern, ignoring: host host host host\nhost host host host\n');
});
test('what a module says is deprecated is told unless it is switched off', () => {
  const result = { deprecations: [{ msg: 'old', version: '9', collection_name: 'ansible.builtin' }] };
  const said = told(warnings => warnings.printFromResult(result)).replaceAll('\n', ' ');
  expect(said).toContain(
    '[DEPRECATION WARNING]: old. This feature will be removed from ansible-core in version 9. Deprecation warnings can',
  );
  expect(told(warnings => warnings.printFromResult(result), false)).toBe('');
});
