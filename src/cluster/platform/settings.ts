import { mistakeIn } from '../variables/check.ts';
import { platformSections } from '../variables/schema.ts';

/** Variables by name, after templating and decryption. */
export type Settings = Readonly<Record<string, unknown>>;

/** Sentences without the final period, each with a cause and a remedy. They never quote a value that may be a secret. */
export type Problems = readonly string[];

/**
 * The settings that do not have their type. Unlike the validation before a run, this sees templated and vaulted values and the
 * hosts outside the cluster, and it refuses with `kube_defaults: 1` too.
 */
export const settingProblems = (settings: Settings): Problems => {
  const variables = new Map(Object.values(platformSections()).flatMap(section => Object.entries(section)));
  return Object.entries(settings).flatMap(([name, value]) => {
    const type = variables.get(name)?.type;
    if (type === undefined) throw new RangeError(`${name} is not a variable of the platform`);
    const mistake = mistakeIn(name, type, value);
    return mistake ? [`${name} must be ${type.expected}${mistake.hint === undefined ? '' : ` (${mistake.hint})`}`] : [];
  });
};

/** The problem if the condition holds, else none. */
export const problemIf = (condition: boolean, problem: string): Problems => (condition ? [problem] : []);

export const missingFrom = (all: readonly string[], items: readonly string[]): readonly string[] =>
  items.filter(item => !all.includes(item));
