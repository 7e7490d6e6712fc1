import { describe, expect, test } from 'vitest';
import { askOracle, oracleBin } from '../../yaml/_oracle.ts';
import { BYTES_CASES, codecCases, FILTER_CASES, formatCases, memberCases, type Pick, regexCases, timeCases, TYPES } from './_cases.ts';
import { type Case, compareWithPython, each, texts } from './_compare.ts';

const SEED = Number(process.env['KPLAY_SEED'] ?? 42);
const COUNT = Number(process.env['KPLAY_PYTHON_CASES'] ?? 5000);

const picker = (): Pick => {
  let state = SEED;
  return options => options[Math.floor(((state = (state * 48_271) % 0x7fffffff) / 0x7fffffff) * options.length)]!;
};

const MEMBERS = `
import datetime, json, sys
types = {name: eval(name) for name in json.load(sys.stdin)}
json.dump({name: {member: callable(getattr(of, member)) for member in dir(of) if member[0] != '_'} for name, of in types.items()}, sys.stdout)
`;
const members = (): Record<string, Record<string, boolean>> => askOracle(MEMBERS, TYPES) as Record<string, Record<string, boolean>>;

const SUBJECTS: Readonly<Record<string, () => readonly Case[]>> = {
  regex: () => regexCases(picker(), 2 * COUNT),
  codecs: () => [...codecCases(picker(), COUNT), ...BYTES_CASES],
  times: () => timeCases(picker(), COUNT / 2),
  formats: () => formatCases(picker(), COUNT),
  members: () => memberCases(members(), picker(), COUNT / 100),
  filters: () => FILTER_CASES,
};

/** kplay converts some arguments of another type, and infinity, where Python raises. */
const WRONG_TYPE = /: Python (?:TypeError|AttributeError|AnsibleFilterTypeError|OverflowError: cannot convert float infinity)/;

describe.runIf(oracleBin !== undefined)('beside Python', () => {
  test.for(Object.keys(SUBJECTS))('%s: the same result, or a refusal', { timeout: 120_000 }, subject => {
    const { different, accepted, refused, equal } = compareWithPython(SUBJECTS[subject]!());
    console.log(`${subject}: ${equal.length} equal, ${refused.length} refused, ${accepted.length} accepted by kplay only`);
    expect(different).toEqual([]);
    expect(accepted.filter(line => !WRONG_TYPE.test(line))).toEqual([]);
    expect(refused.length + accepted.length).toBeLessThan(equal.length / 4);
  });

  test('what Python rejects and earlier releases accepted still has a result', () => {
    const cases = [
      ...each("'xab' | regex_search(a)", texts('(?<=xa|a)b')),
      ...each("'2024-03-01' | to_datetime(a)", texts('%F')),
      ...each("'3 CEST' | to_datetime(a)", texts('%d %Z')),
      ...["a.split('-')", "a.replace('-', '')", 'a[:4]', "'v' + a", "a < '2025'", "'03' in a"].flatMap(use =>
        each(use, ["'2024-03-01' | from_yaml"]),
      ),
      ...each('a.decode()', texts('x')),
      ...each('a | human_to_bytes', texts('1KiB')),
    ];
    expect(compareWithPython(cases).accepted.map(line => line.split('; kplay ')[1])).toEqual([
      "'b'",
      'datetime.datetime(2024, 3, 1, 0, 0)',
      'datetime.datetime(1900, 1, 3, 0, 0)',
      "['2024', '03', '01']",
      "'20240301'",
      "'2024'",
      "'v2024-03-01'",
      'True',
      'True',
      "'x'",
      '1024',
    ]);
  });
});
