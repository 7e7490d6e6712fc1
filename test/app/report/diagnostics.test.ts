import { expect, test } from 'vitest';
import { diagnosticsText, sourceExcerpt } from '../../../src/app/report/diagnostics.ts';

const at = { file: 'site.yml', line: 2, col: 4 };

test('a finding has its place, its line, a caret and a hint; all are counted', () => {
  const text = diagnosticsText(
    [
      { severity: 'error', code: 'E_ARGS', message: 'unknown argument pth', at, hint: 'did you mean path?' },
      { severity: 'warning', code: 'E_SYNTAX', message: 'odd', at: { file: 'gone.yml', line: 1, col: 1 } },
    ],
    file => (file === 'site.yml' ? 'one\n\t- pth: x\n' : undefined),
    false,
  );
  expect(text).toBe(
    'site.yml:2:4: ERROR! unknown argument pth\n    2 | \t- pth: x\n      | \t  ^\n  hint: did you mean path?\n\ngone.yml:1:1: [WARNING]: odd\n\n1 error, 1 warning\n',
  );
});

test('tabs before the caret stay tabs, and a line that is not there is left out', () => {
  expect(sourceExcerpt('\t\tx', 1, 3)).toEqual(['    1 | \t\tx', '      | \t\t^']);
  expect(sourceExcerpt('x', 9, 1)).toEqual([]);
});

test('what is not seen in a line is written out', () => {
  expect(sourceExcerpt('a:\u00a0\u200bb\r\n', 1, 5)).toEqual(['    1 | a:<U+00A0><U+200B>b', '      |                   ^']);
});
