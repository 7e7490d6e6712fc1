import { expect, test } from 'vitest';
import type { ThirdPartyRegistry } from '../../../src/model/catalog.ts';
import { isAnsibles } from '../../../src/ansible/playbook/module-choice.ts';
import { catalog } from '../../../src/tasks/index.ts';

const OPTIONS = new Map([
  ['src', undefined],
  ['dest', undefined],
  ['sparse', undefined],
  ['follow', ['yes', 'no', 'twice']],
]);
const known = {
  ...catalog(),
  thirdParty: { optionsOf: (name: string) => (name === 'copy' ? OPTIONS : undefined) } as unknown as ThirdPartyRegistry,
};

test.for([
  ['what both take', 'copy', { src: 'a', dest: 'b', follow: 'yes' }, false],
  ['an argument that only Ansible has', 'copy', { src: 'a', sparse: true }, true],
  ['a value that only Ansible has', 'copy', { src: 'a', follow: 'twice' }, true],
  ['what neither has', 'copy', { srcs: 'a' }, false],
  ['a value that neither has', 'copy', { follow: 'thrice', sparse: true }, false],
  ['a module that is not installed', 'template', { sparse: true }, false],
] as const)('%s', ([, asWritten, args, isNeeded]) => {
  const at = { file: 'f', line: 1, col: 1 };
  const located = new Map(Object.entries(args).map(([name, value]) => [name, { value, at }]));
  expect(isAnsibles({ asWritten, args: located }, {}, known)).toBe(isNeeded);
});

test('native: false leaves all to Ansible that its modules do', () => {
  const asked = ['copy', 'debug', 'set_fact', 'nowhere'].map(asWritten =>
    isAnsibles({ asWritten, args: new Map() }, { native: false }, known),
  );
  expect(asked).toEqual([true, false, false, false]);
});
