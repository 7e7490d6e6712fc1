import { expect, test } from 'vitest';
import { cell, compare, type Trial } from '../../bench/roles/compare.ts';

const recap = (changed: number): string =>
  `PLAY RECAP ***\nh1      : ok=2    changed=${changed}    unreachable=0    failed=0    skipped=1\n`;
const hash = (digit: string): string => digit.repeat(64);
const ansible: Trial = {
  first: `PLAY [h1] ***\n\nTASK [r : end] ***\nskipping: [h1]\n\nTASK [r : x] ***\nchanged: [h1] => (item=a)\nok: [h1] => {\n    "msg": "b"\n}\n\n${recap(1)}`,
  second: recap(0),
  state: `file /etc/a -rw-r--r-- root:root \nfile /etc/a ${hash('a')}\nfile /etc/b.7.2026-01-02@03:04:05~ ${hash('b')}\npackage p 1\nunit u.service enabled\n`,
};
const kplay: Trial = {
  ...ansible,
  first: `PLAY [h1] ***\n\nTASK [r : x] ***\nchanged: [h1] => (item=a)\nok: [h1] => {\n    "msg": "b"\n}\n\n${recap(1)}`,
  state: ansible.state.replace(hash('a'), hash('c')).replace('.7.2026-01-02@03:04:05~', '.8.2026-01-02@03:04:06~'),
};

test('meta tasks, the names of backups and files that are equivalent make no difference', () => {
  const { ran, changed, changedAgain, differences } = compare(ansible, kplay, path => path === '/etc/a');
  expect([ran, changed, changedAgain]).toEqual([2, 1, [0, 0]]);
  expect(Object.values(differences).flat()).toEqual([]);
});

test('all else is counted by task, file, package and unit', () => {
  const other: Trial = {
    first: kplay.first.replace('changed: [h1]', 'ok: [h1]'),
    second: recap(1),
    state: kplay.state.replace('-rw-r--r--', '-rw-------').replace('p 1', 'p 2').replace('enabled', 'disabled'),
  };
  const { changedAgain, differences } = compare(ansible, other, () => false);
  expect(changedAgain).toEqual([0, 1]);
  expect(Object.values(differences).map(cell)).toEqual(['**2 differ**', '**1 differ**', '**1 differ**', '**1 differ**']);
  expect(cell([])).toBe('same');
});
