import { expect, test } from 'vitest';
import { Addresses } from '../../../src/engine/remote/address.ts';
import { TaintTracker } from '../../../src/ansible/value/scope.ts';

test.for([
  ['localhost', 'localhost', {}, 'local'],
  ['localhost', '127.0.0.1', {}, 'local'],
  ['localhost', 'localhost', { ansible_connection: 'ssh' }, 'ssh'],
  ['localhost', 'localhost', { ansible_host: '10.0.0.1' }, 'ssh'],
  ['web', 'localhost', {}, 'ssh'],
  ['localhost', 'web', {}, 'ssh'],
] as const)('from %s to %s, which has %o: %s', ([from, to, variables, connection]) => {
  const scope = { lookup: (name: string) => new Map(Object.entries(variables)).get(name), names: () => [], taint: new TaintTracker() };
  expect(new Addresses({ timeoutMs: 1000, become: false }).of(from, scope, () => undefined, { from, to }).connection).toBe(connection);
});
