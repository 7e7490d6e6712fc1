import { expect, test } from 'vitest';
import { plainScope, templar } from '../ansible/template/_templar.ts';

const engine = templar();
const evaluate = (expression: string): unknown => engine.resolve(`{{ ${expression} }}`, plainScope({}, engine));

test('a quorum is a majority of the voting members', () => {
  expect(evaluate("[1, 2, 3, 4, '5'] | map('kplay.cluster.quorum') | list")).toEqual([1, 2, 2, 3, 3]);
  expect(() => evaluate("['h1'] | kplay.cluster.quorum")).toThrow('the number of voting members');
});

test.for([
  ['3.5.35', false],
  ['3.6', true],
  ['v3.6.0-rc.1', true],
  ['registry:5000/etcd:3.10.1-0', true],
] as const)('etcd %s has etcdutl: %s', ([version, expected]) => {
  expect(evaluate(`'${version}' | kplay.cluster.supports('etcdutl')`)).toBe(expected);
});

test('an unknown feature or version is an error', () => {
  expect(() => evaluate("'3.6.0' | kplay.cluster.supports('toString')")).toThrow("unknown feature 'toString'");
  expect(() => evaluate("'latest' | kplay.cluster.supports('etcdutl')")).toThrow("'latest' is not a version of etcd");
});
