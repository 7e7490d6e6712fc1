import { isFields } from '../../../src/model/json.ts';
import type { Fields, Plain } from '../../../src/model/module.ts';
import type { Option } from './_specs.ts';

/** What is known about kplay's version of one module or plugin. */
export interface Evidence {
  /** The arguments of each call that a test makes with both tools. */
  readonly compared: readonly Fields[];
  /** Whether kplay, given these arguments, hands the call to Ansible's code or refuses the option `name` by name. */
  declines(args: Fields, name: string): boolean | Promise<boolean>;
  /** The name under which kplay stores a top-level option. An alias needs no test of its own if it shares that with its option. */
  canonical?(name: string): string;
}

const SAMPLES: Readonly<Record<string, Plain>> = { int: 7, integer: 7, float: 7, dict: { sample: 'sample' }, path: '/sample' };

/** Values that ask for something other than the default. */
const samplesOf = ({ type, choices, default: usual }: Option): readonly Plain[] => {
  const others = choices.filter(choice => choice !== usual);
  if (type.startsWith('bool')) return [usual !== true && usual !== 'yes'];
  return (others.length > 0 ? others : [SAMPLES[type] ?? 'sample']).map(value => (type === 'list' ? [value] : value));
};

const requiredOf = (options: readonly Option[]): Fields =>
  Object.fromEntries(options.filter(({ required }) => required).map(option => [option.name, samplesOf(option)[0]!]));

/** The options, aliases and suboptions (`parent.name`) that kplay accepts although no test compares them with Ansible. */
export const uncovered = async (options: readonly Option[], evidence: Evidence): Promise<readonly string[]> => {
  const { compared, declines, canonical } = evidence;
  const isCompared = (name: string): boolean => compared.some(args => Object.hasOwn(args, name));
  const missing: string[] = [];
  for (const option of options) {
    const others = requiredOf(options.filter(other => other !== option));
    const isDeclined = async (name: string): Promise<boolean> =>
      (await Promise.all(samplesOf(option).map(async value => await declines({ ...others, [name]: value }, name)))).every(Boolean);
    const names = [option.name, ...option.aliases];
    const accepted: string[] = [];
    for (const name of names) if (!(await isDeclined(name))) accepted.push(name);
    const isSame = (one: string, other: string): boolean =>
      one === other || (canonical !== undefined && canonical(one) === canonical(other));
    missing.push(...accepted.filter(name => !names.some(other => isSame(name, other) && isCompared(other))));
    if (accepted.length === 0) continue;
    const inner = await uncovered(option.suboptions, {
      compared: compared.flatMap(args => names.flatMap(name => args[name] ?? [])).filter(isFields),
      declines: (args, name) => declines({ ...others, [option.name]: option.type === 'list' ? [args] : args }, name),
    });
    missing.push(...inner.map(name => `${option.name}.${name}`));
  }
  return missing;
};
