import fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { communityFilters } from '../../../../src/ansible/template/filters/community.ts';
import { ipTests } from '../../../../src/ansible/template/filters/ip-tests.ts';
import { ipFilters } from '../../../../src/ansible/template/filters/ip.ts';
import { PythonPlugins } from '../../../../src/ansible/template/plugins/python-plugins.ts';
import type { Templar } from '../../../../src/ansible/template/templar.ts';
import { repr } from '../../../../src/ansible/value/repr.ts';
import { KplayError } from '../../../../src/model/errors.ts';
import { oracleBin } from '../../yaml/_oracle.ts';
import { failure, plainScope, templar } from '../_templar.ts';
import { oracleCore } from '../_with-ansible.ts';
import { FILTERS, ODD, TESTS } from './_collection-calls.ts';

/** Per filter and test. */
const COUNT = Number(process.env['KPLAY_COLLECTION_CALLS'] ?? 150);
/** A prime above the number of inputs, so that few calls are spread over them, and many reach each one. */
const STRIDE = 1009;
const SEED = Number(process.env['KPLAY_SEED'] ?? 2418);

/** Where Ansible compares or counts across address families (docs/reference/ansible-differences.md). */
const MIXED_FAMILIES = /ipsubnet.*'[\d.]+\/\d+'.*::|::.*ipsubnet.*'[\d.]+\/\d+'/;

/** Where Ansible crashes on mixed sequence types or on numbers, and kplay returns the obvious result. */
const LENIENT = /lists_(?:union|symmetric_difference)|version_sort/;
const CRASH =
  /can only concatenate|unsupported operand|as an integer|expected string or bytes-like object|'LooseVersion' object has no attribute/;

const callsOf = (plugin: string, [input, ...parameters]: (typeof FILTERS)[string]): readonly string[] => {
  const value = (plausible: readonly string[]): fc.Arbitrary<string> =>
    fc.oneof({ weight: 5, arbitrary: fc.constantFrom(...plausible) }, { weight: 1, arbitrary: fc.constantFrom(...ODD) });
  const given = fc.tuple(...parameters.map(([, values]) => fc.option(value(values), { freq: 4 })));
  const inputs = [...input, ...input, ...ODD];
  const calls = fc.sample(fc.tuple(given, fc.boolean()), { numRuns: COUNT, seed: SEED }).map(([values, byName], count) => {
    const args = parameters.flatMap(([name], at) => {
      const isNamed = name.endsWith('=') || (name !== '' && (byName || values.slice(0, at).includes(null)));
      return values[at] === null ? [] : [isNamed ? `${name.replace('=', '')}=${values[at]}` : values[at]];
    });
    return `(${inputs[(count * STRIDE) % inputs.length]}) ${plugin}(${args.join(', ')})`;
  });
  // Without a seed the result is random.
  return [...new Set(calls)].filter(one => !/random_mac\((?:(?:seed=)?none)?\)/.test(one));
};

const resultOf = (engine: Templar, expression: string): string | KplayError => {
  try {
    return repr(engine.resolve(`{{ [${expression}] }}`, plainScope({}, engine)));
  } catch (error) {
    if (error instanceof KplayError) return error;
    throw error;
  }
};

test('every filter and test of a collection has generated calls', () => {
  expect(Object.keys(FILTERS).toSorted()).toEqual(Object.keys({ ...ipFilters, ...communityFilters }).toSorted());
  expect(Object.keys(TESTS).toSorted()).toEqual(Object.keys(ipTests).toSorted());
});

test('without the collection, an error has the wording of kplay', () => {
  expect(String(resultOf(templar(), "'zz' | community.general.random_mac"))).toContain('Invalid value (zz) for random_mac');
});

test('mixed sequences and numeric versions are accepted', () => {
  expect(resultOf(templar(), '[1] | community.general.lists_union((2,)), [10, 2] | community.general.version_sort')).toBe(
    '[[1, 2], [2, 10]]',
  );
});

describe.runIf(oracleBin)('with the collection', () => {
  const core = oracleCore();
  afterAll(() => core.close());
  const [alone, both] = [templar(), templar({}, '2.18', { python: new PythonPlugins(core) })];
  /** Takes every plugin of a collection for the user's own, which comes before the built-in one. */
  class OnlyPython extends PythonPlugins {
    override filter = (name: string): ReturnType<PythonPlugins['filter']> => super.filter(name);
    override test = (name: string): ReturnType<PythonPlugins['test']> => super.test(name);
  }
  const original = templar({}, '2.18', { python: new OnlyPython(core) });

  test.for([
    ...Object.entries(FILTERS).map(
      ([name, values]) => [`| ${name in ipFilters ? 'ansible.utils' : 'community.general'}.${name}`, values] as const,
    ),
    ...Object.entries(TESTS).map(([name, values]) => [`is ansible.utils.${name}`, values] as const),
  ])('what kplay accepts has the same result: %s', ([plugin, values]) => {
    const differences = callsOf(plugin, values).flatMap(call => {
      const ours = resultOf(alone, call);
      if (ours instanceof KplayError || MIXED_FAMILIES.test(call)) return [];
      const theirs = String(resultOf(original, call));
      return ours === theirs || (LENIENT.test(plugin) && CRASH.test(theirs)) ? [] : [`${call} → ${ours}, not ${theirs.slice(0, 150)}`];
    });
    expect(differences.join('\n')).toBe('');
  });

  test.for([
    ["'zz' | random_mac", 'Invalid value (zz) for random_mac: zz not hexa byte'],
    ["{} | json_query('a.')", 'JMESPathError in json_query filter plugin:\nExpecting:'],
    ["'10.0.0.1' | ipaddr('peer')", 'Not a network address'],
    ['none is ansible.utils.ip', 'argspec validation failed for ip test plugin'],
    [
      '5 | community.general.dict',
      "Unexpected templating type error occurred on ({{ 5 | community.general.dict }}): 'int' object is not iterable",
    ],
  ] as const)('what kplay rejects fails with the original message: %s', ([expression, message]) => {
    expect(failure(() => both.resolve(`{{ ${expression} }}`, plainScope({}, both))).message).toContain(message);
  });
});
