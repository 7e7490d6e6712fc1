import { expect, test } from 'vitest';
import { isAnsibles } from '../../../src/ansible/playbook/module-choice.ts';
import type { Task } from '../../../src/ansible/playbook/types.ts';
import type { Catalog, ThirdPartyRegistry } from '../../../src/model/catalog.ts';
import { catalog } from '../../../src/tasks/index.ts';

const at = { file: 'site.yml', line: 1, col: 1 };
const collections = { value: ['other.one', 'kubernetes.core'], at };
const withCollection: Catalog = {
  ...catalog(),
  thirdParty: { optionsOf: (_name: string) => new Map([['kind', undefined]]) } as Partial<ThirdPartyRegistry> as ThirdPartyRegistry,
};
const choice = (asWritten: string, keywords: Pick<Task, 'native' | 'collections'>, argument: string, modules: Catalog): boolean =>
  isAnsibles({ asWritten, args: new Map([[argument, { value: 'a', at }]]) }, keywords, modules);

test.for([
  ['k8s', {}, 'kind', false],
  ['kubernetes.core.k8s', {}, 'kind', true],
  ['k8s_info', { collections }, 'kind', true],
  ['k8s', { native: false }, 'kind', true],
  ['kubernetes.core.k8s', { native: true }, 'kind', false],
  ['kubernetes.core.k8s', {}, 'field_manager', false],
  ['k8s_uncordon', { collections }, 'name', false],
] as const)("%s with %j and %s is the collection's module: %s", ([name, keywords, argument, expected]) => {
  expect(choice(name, keywords, argument, withCollection)).toBe(expected);
  expect(choice(name, keywords, argument, catalog())).toBe(false);
});
