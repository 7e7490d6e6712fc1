import { expect, test } from 'vitest';
import { toPlain } from '../../../src/ansible/value/plain.ts';
import { fromPlain } from '../../../src/ansible/value/value.ts';
import { repr } from '../../../src/ansible/value/repr.ts';
import { parseYaml } from '../../../src/ansible/yaml/parse.ts';
import { scopeOf, templar } from '../template/_templar.ts';

const engine = templar();
const { value: release } = parseYaml('{ day: 2024-03-01, 2024-03-02: next }', 'vars.yml');
const evaluate = (source: string): string => repr(engine.resolve(source, scopeOf(new Map([['release', release]]), engine)));

test.for([
  '{{ release.day.max | default(1) }}',
  '{{ (1.5).hex | default(1) }}',
  '{{ release.__doc__ | default(1) }}',
  "{{ 'a'.encode('shift_jis') }}",
  "{{ 'a' is search('\\N{DASH}') }}",
  "{{ '%-z' | strftime(0) }}",
  "{{ '&eacute;' | striptags }}",
  "{{ 1 | to_yaml(default_style='>') }}",
  '{{ [1].sort(key=range) }}',
  '{{ lipsum() }}',
  '#jinja2: autoescape: True\n{{ 1 }}',
])('%j is refused', source => {
  expect(() => evaluate(source)).toThrow('kplay does not support');
});

test('a dict with a date stays a dict, and its keys are strings', () => {
  expect(evaluate('{{ release }}')).toBe("{'day': datetime.date(2024, 3, 1), '2024-03-02': 'next'}");
});

test('keys that are equal as text are one key in a result', () => {
  expect(repr(fromPlain(toPlain(parseYaml('{ "80": a, 80: b }', 'vars.yml').value)))).toBe("{80: 'b'}");
});

test('to_yaml repeats a shared value', () => {
  expect(evaluate('{% set a = [1] %}{{ [a, a] | to_yaml }}')).toBe("'- [1]\\n- [1]\\n'");
});

test('a repeat over a long text does not overflow the stack', () => {
  expect(evaluate("{{ ('ab' * 100000) is match('(?:a|b)*$') }}")).toBe('True');
});
