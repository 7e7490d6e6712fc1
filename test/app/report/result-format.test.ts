import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Fields } from '../../../src/model/module.ts';
import {
  asHeadedYaml,
  asJson,
  asYaml,
  type ResultFormat,
  withOutputStreams,
  type WriteYaml,
} from '../../../src/app/report/result-format.ts';
import { toYaml } from '../../../src/ansible/template/yaml/emitter.ts';
import { str } from '../../../src/ansible/value/repr.ts';
import { fromPlain } from '../../../src/ansible/value/value.ts';
import { askOracle, oracleBin } from '../../ansible/yaml/_oracle.ts';

const writeYaml: WriteYaml = (value, layout) =>
  toYaml(fromPlain(value), { ...layout, sortKeys: true, flow: 'none', explicitStart: false, explicitEnd: false });

/** What Ansible's callbacks make of results: each is asked with its plugin and options. */
const PROGRAM = `
import json, sys
from ansible.plugins.loader import callback_loader, init_plugin_loader
init_plugin_loader()
def dump(name, options, results):
    plugin = callback_loader.get(name)
    plugin.set_options(direct=options)
    return [plugin._dump_results(dict(result)) for result in results]
asked = json.load(sys.stdin)
print(json.dumps([dump(name, options, asked['results']) for name, options in asked['plugins']]))
`;
const PLUGINS: readonly (readonly [string, Fields, ResultFormat])[] = [
  ['ansible.builtin.default', {}, asJson()],
  ['ansible.builtin.default', { pretty_results: true }, asJson(true)],
  ['ansible.builtin.default', { result_format: 'yaml' }, asYaml(writeYaml)],
  ['ansible.builtin.default', { result_format: 'yaml', pretty_results: false }, asYaml(writeYaml, false)],
  ['community.general.yaml', {}, asHeadedYaml(writeYaml)],
  ['ansible.posix.debug', {}, withOutputStreams(value => str(fromPlain(value)))],
];

const KNOWN: readonly Fields[] = [
  {
    changed: true,
    rc: 0,
    cmd: ['ls', '-l'],
    stdout: 'a\nb  \n\tc\n\n',
    stdout_lines: ['a', 'b  ', '\tc', ''],
    stderr: '',
    stderr_lines: [],
  },
  { changed: false, msg: 'one line, however long: '.repeat(12), nested: { list: [1, 2.5, null, true, [], {}, { a: '  x\n y' }] } },
  { changed: false, msg: ['é ü', 'no', '1', '2026-01-01', ''], text: '\n leads', last: 'x\n\n', tabs: 'a\tb\n\tc', odd: '\u0007\nbell' },
  { changed: false },
  {
    censored: "the output has been hidden due to the fact that 'no_log: true' was specified for this result",
    changed: true,
    _ansible_no_log: true,
  },
];

const withoutInternal = ({ _ansible_no_log: _hidden, ...shown }: Fields): Fields => shown;

describe.runIf(oracleBin)('results are written as Ansible writes them', () => {
  const anyText = fc.oneof(
    fc.string(),
    fc
      .array(fc.constantFrom('a', ' ', '\n', '\t', 'é', ': ', '- ', "'", '"', '#', '{', 'word '), { maxLength: 12 })
      .map(parts => parts.join('')),
  );
  // After a text that is one line break, libyaml ends the document with '...'.
  const text = anyText.filter(one => one !== '\n');
  const value = fc.oneof(
    text,
    fc.integer({ min: -1e9, max: 1e9 }),
    fc.boolean(),
    fc.constant(null),
    fc.array(text, { maxLength: 3 }),
    fc.dictionary(fc.constantFrom('k', 'l'), text),
  );
  const names = fc.constantFrom('msg', 'stdout', 'stdout_lines', 'stderr', 'rc', 'a', 'b');
  const generated = fc.sample(fc.dictionary(names, value, { minKeys: 1 }), 300) as readonly Fields[];
  const results = [...KNOWN, ...generated];
  const theirs =
    oracleBin === undefined
      ? []
      : (askOracle(PROGRAM, { results, plugins: PLUGINS.map(([name, options]) => [name, options]) }) as string[][]);
  test.each(PLUGINS.map(([name, options, format], index) => ({ name, options, format, index })))('$name $options', ({ format, index }) => {
    const unlike = results.flatMap((result, at) => {
      const [ours, their] = [format(withoutInternal(result), false), theirs[index]![at]!];
      return ours === their ? [] : [{ result, ours, their }];
    });
    expect(unlike.slice(0, 5)).toEqual([]);
  });
});
