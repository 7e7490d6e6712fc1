import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { expandHosts } from '../../../src/inventory/hostname.ts';
import { KplayError } from '../../../src/model/errors.ts';
import { type LimitName, LIMITS, limitText } from '../../../src/model/limits/limits.ts';
import { fromJson } from '../../../src/ansible/value/json.ts';
import type { Value } from '../../../src/ansible/value/value.ts';
import { parseYaml } from '../../../src/ansible/yaml/parse.ts';
import { failure, plainScope, scratch, templar } from '../../ansible/template/_templar.ts';

const numRuns = Number(process.env['KPLAY_LIMIT_RUNS'] ?? 300);
const expectPast = (name: LimitName, run: () => unknown): void => expect(failure(run).message).toContain(`limit of ${limitText(name)}`);
const rendered = (text: string): Value => templar().resolve(text, plainScope({}));

test('docs/reference/limits.md has a row for each limit, and no other', () => {
  const rows = [...readFileSync('docs/reference/limits.md', 'utf8').matchAll(/^\| `(\w+)` \| ([^|]+) \|/gm)].map(([, name, text]) => [
    name,
    text,
  ]);
  expect(rows).toEqual((Object.keys(LIMITS) as LimitName[]).map(name => [name, limitText(name)]));
});

type Wrapper = readonly [before: string, after: string];
/** `core` inside the wrappers, which take turns. */
const wrapped = (core: string, wrappers: readonly Wrapper[], times: number): string => {
  const all = Array.from({ length: times }, (_, at) => wrappers[at % wrappers.length]!);
  return [...all.map(([before]) => before), core, ...all.toReversed().map(([, after]) => after)].join('');
};
const some = (...wrappers: readonly Wrapper[]): fc.Arbitrary<Wrapper[]> =>
  fc.array(fc.constantFrom(...wrappers), { minLength: 1, maxLength: 3 });

describe('YAML and JSON', () => {
  test('any nesting is read up to the limit, and refused past it', () => {
    const { max } = LIMITS.dataDepth;
    fc.assert(
      fc.property(some(['[', ']'], ['{"a": ', '}'], ['[1, ', ']']), fc.constantFrom(1, 2, 20_000), (wrappers, more) => {
        for (const read of [
          fromJson,
          (text: string) => parseYaml(text, 'f').value,
          (text: string) => parseYaml(`# \n${text}`, 'f').value,
        ]) {
          expect(read(wrapped('1', wrappers, max))).toBeTypeOf('object');
          expectPast('dataDepth', () => read(wrapped('1', wrappers, max + more)));
        }
      }),
      { numRuns: Math.ceil(numRuns / 5) },
    );
    expectPast('dataDepth', () => parseYaml(`${'- '.repeat(20_000)}x`, 'f'));
  });

  /** Each anchor holds the one before it `width` times. */
  const anchors = (first: string, levels: number, width: number, entry = (alias: string, _at: number) => alias, brackets = '[]'): string =>
    Array.from({ length: levels + 1 }, (_, level) => {
      const items = Array.from({ length: width }, (_item, at) => entry(`*a${level - 1}`, at));
      return `a${level}: &a${level} ${level === 0 ? first : brackets[0] + items.join(', ') + brackets[1]}\n`;
    }).join('');

  test('aliases count as what they expand to', () => {
    const shapes = fc.constantFrom<[(alias: string, at: number) => string, string]>(
      [alias => alias, '[]'],
      [(alias, at) => `k${at}: ${alias} `, '{}'],
      [alias => `{<<: {k: ${alias} }}`, '[]'],
    );
    fc.assert(
      fc.property(fc.integer({ min: 2, max: 30 }), shapes, (width, shape) => {
        const levelsFor = (values: number): number => Math.log(values) / Math.log(width);
        expect(parseYaml(anchors('x', Math.floor(levelsFor(500_000)), width, ...shape), 'f').kind).toBe('mapping');
        expectPast('dataItems', () => parseYaml(anchors('x', Math.ceil(levelsFor(LIMITS.dataItems.max)), width, ...shape), 'f'));
      }),
      { numRuns },
    );
    expectPast('textLength', () => parseYaml(anchors('x'.repeat(100_000), 4, 10), 'f'));
    expectPast('dataDepth', () => parseYaml(anchors('x', 600, 1), 'f'));
  });

  test('a long JSON string is read', () => {
    expect(fromJson(`["${'a\\n'.repeat(4_000_000)}"]`)).toEqual(['a\n'.repeat(4_000_000)]);
  });
});

describe('templates', () => {
  const nesting = some(
    ['(', ')'],
    ['[', '][0]'],
    ["{'a': ", '}.a'],
    ['1 | default(', ')'],
    ['(not ', ')'],
    ['(- ', ')'],
    ['(0 if 0 else ', ')'],
  );
  const chains = some(['', ' | int'], ['', ' + 1'], ['', ' or 1'], ['', ' and 1'], ['', ' * 1']);
  const blocks = some(['{% if 1 %}', '{% endif %}'], ['{% for i in [1] %}', '{% endfor %}'], ['{% with a = 1 %}', '{% endwith %}']);

  test('deep ones work, and deeper ones are a syntax error', () => {
    const shapes = fc.oneof(
      fc.record({ wrappers: nesting, works: fc.constant(95), fails: fc.constantFrom(201, 3000), tags: fc.constant(['{{ ', ' }}']) }),
      fc.record({ wrappers: chains, works: fc.constant(990), fails: fc.constantFrom(3100, 9000), tags: fc.constant(['{{ ', ' }}']) }),
      fc.record({ wrappers: blocks, works: fc.constant(195), fails: fc.constantFrom(201, 3000), tags: fc.constant(['', '']) }),
    );
    fc.assert(
      fc.property(shapes, ({ wrappers, works, fails, tags }) => {
        const text = (times: number): string => tags.join(wrapped('1', wrappers, times));
        expect(String(rendered(text(works)))).toMatch(/^(?:-?\d+|true|false)$/i);
        expect(failure(() => rendered(text(fails)))).toEqual({
          code: 'E_SYNTAX',
          message: expect.stringContaining('exceeds the limit of'),
        });
      }),
      { numRuns },
    );
  });

  test.for<[string, LimitName]>([
    ['{{ range(10 ** 10) | list }}', 'dataItems'],
    ["{{ 'x' * 10 ** 10 }}", 'textLength'],
    ['{{ [1] * 10 ** 8 }}', 'dataItems'],
    ['{{ [[[1] * 1000] * 1000] * 1000 }}', 'dataItems'],
    ["{{ ['x' * 10 ** 6] * 10 ** 4 }}", 'textLength'],
    ["{{ query('sequence', 'end=10000000000') }}", 'dataItems'],
    ["{{ query('nested', range(1000) | list, range(1000) | list, range(1000) | list) }}", 'dataItems'],
    ['{{ range(100) | product(repeat=9) }}', 'dataItems'],
    ['{{ range(30) | permutations }}', 'dataItems'],
    ['{{ range(99) | combinations(40) }}', 'dataItems'],
    ['{{ [1] | batch(10 ** 10, 0) }}', 'dataItems'],
    ['{{ [1] | slice(10 ** 9) }}', 'dataItems'],
    ['{{ (9 ** 99999) ** 99999 }}', 'integerBits'],
    ['{% set n = namespace(a=[1]) %}{% for i in range(99) %}{% set n.a = [n.a, n.a] %}{% endfor %}', 'dataItems'],
    ["{% set n = namespace(a='x') %}{% for i in range(99) %}{% set n.a = n.a + n.a %}{% endfor %}", 'textLength'],
    ['{% set a = [] %}{% set _ = a.append(a) %}{{ a }}', 'dataDepth'],
    ['{% set a = range(10 ** 5) | list %}{% for i in a %}{% for j in a %}{% break %}{% endfor %}{% endfor %}', 'templateSteps'],
    ['{% macro f() %}{{ f() }}{% endmacro %}{{ f() }}', 'templateDepth'],
    ['{% for i in [1] recursive %}{{ loop([1]) }}{% endfor %}', 'templateDepth'],
  ])('%s', ([text, limit]) => {
    expectPast(limit, () => templar({}, '2.18', { extensions: ['jinja2.ext.loopcontrols'] }).resolve(text, plainScope({})));
  });

  test.for(["{% include 'self' %}", "{% extends 'self' %}", "{% import 'self' as x %}"])('%s in that file itself', text => {
    const dir = scratch();
    writeFileSync(join(dir, 'self'), text);
    expectPast('templateDepth', () => templar().renderFile(join(dir, 'self'), plainScope({}), [dir]));
  });

  test("what passes one of V8's own limits is a known error", () => {
    expect(failure(() => rendered("{{ 'x' | indent(10 ** 10) }}"))).toEqual({
      code: 'E_TEMPLATE',
      message: expect.stringContaining('too large'),
    });
  });
});

test('host ranges are expanded up to the limit, alone and in products', () => {
  const size = fc.oneof(fc.integer({ min: 1, max: 12 }), fc.constantFrom(600, 10 ** 8));
  fc.assert(
    fc.property(fc.array(size, { minLength: 1, maxLength: 3 }), sizes => {
      const expand = (): number => expandHosts(sizes.map(one => `h[1:${one}]`).join('-')).names.length;
      const count = sizes.reduce((all, one) => all * one);
      if (count <= LIMITS.hosts.max) expect(expand()).toBe(count);
      else expectPast('hosts', expand);
    }),
    { numRuns },
  );
  expect(() => expandHosts(`h[0:${'9'.repeat(400)}]`)).toThrow(KplayError);
});
