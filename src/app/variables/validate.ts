import { relative, resolve } from 'node:path';
import { intendedName, type Mistake, mistakeIn } from '../../cluster/variables/check.ts';
import { type VariableSchema, variableSchema } from '../../cluster/variables/schema.ts';
import type { Host } from '../../inventory/group.ts';
import { KplayError } from '../../model/errors.ts';
import type { Emit } from '../../model/event.ts';
import type { Source } from '../../model/source.ts';
import type { Play } from '../../ansible/playbook/types.ts';
import { isTemplate } from '../../ansible/playbook/fields.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Value } from '../../ansible/value/value.ts';
import { HostVariables } from '../../ansible/vars/host.ts';
import type { Vars } from '../../ansible/vars/layered.ts';
import type { Settings } from '../settings/settings.ts';
import type { Project } from '../project/project.ts';
import { checkable, coerce } from './coerce.ts';
import { VariableLocations } from './locations.ts';
import { shippedRunbooks, shippedWords } from './shipped.ts';

const CLUSTER_GROUPS = ['etcds', 'masters', 'nodes'];

/** A value that takes effect: from `-e`, or for a host. */
interface Given {
  readonly name: string;
  readonly value: Value;
  readonly host?: Host;
}
interface Finding extends Given, Mistake {}

/**
 * Checks `-e` and the variables of the cluster's hosts against the schema. With `kube_defaults: 2` it fails with E_ARGS, listing all
 * mistakes. With 1 they are warnings, because such an inventory may have worked all along.
 */
export const validateVariables = (project: Project, plays: readonly Play[], settings: Settings, emit: Emit): void => {
  const directories = [...new Set(plays.map(({ folder }) => folder))];
  const fromHosts = hostValues(project, directories);
  const fromCommand = [...project.extraVars].map(([name, value]): Given => ({ name, value }));
  const all = [...fromHosts, ...fromCommand];
  const schema = variableSchema(shippedRunbooks(plays));
  const inventorySchema = new Map([...schema].filter(([, { runbooks }]) => runbooks === undefined));
  const isCustom = customNames(all, schema);
  const findings = [...findingsIn(fromHosts, inventorySchema, isCustom), ...findingsIn(fromCommand, schema, isCustom)];
  if (findings.length === 0) return;

  const isStrict = all.some(given => given.name === 'kube_defaults' && str(evaluated(given, project, directories[0] ?? '.')) === '2');
  const isError = ({ name }: Finding): boolean => isStrict || schema.get(name)?.isAlwaysStrict === true;
  const lines = describer(project, settings, directories);
  for (const message of lines(findings.filter(finding => !isError(finding)))) emit({ type: 'warning', message });
  const errors = findings.filter(isError);
  if (errors.length > 0)
    throw new KplayError('E_ARGS', `Invalid cluster variables: ${[...new Set(errors.map(({ name }) => name))].join(', ')}`, {
      detail: lines(errors).join('\n'),
      hint:
        'nothing was changed. docs/reference/variables.md lists all variables; ' +
        'list your own in kube_custom_variables if they are reported as typos',
    });
};

/** Each definition that is in effect for a host of the cluster, once. */
const hostValues = ({ inventory, extraVars, vault }: Project, directories: readonly string[]): readonly Given[] => {
  const variables = new HostVariables(inventory, directories, { vault });
  const groups = CLUSTER_GROUPS.flatMap(name => inventory.groups.get(name) ?? []);
  const seen = new Map<Vars, Set<string>>();
  const values: Given[] = [];
  for (const host of new Set(groups.flatMap(group => inventory.hostsOf(group)))) {
    const overridden = new Set(extraVars.keys());
    for (const layer of layersOf(variables, host).toReversed()) {
      const done = seen.get(layer) ?? new Set();
      seen.set(layer, done);
      for (const [name, value] of layer) {
        if (!overridden.has(name) && !done.has(name)) {
          values.push({ name, value, host });
          done.add(name);
        }
        overridden.add(name);
      }
    }
  }
  return values;
};

/**
 * A file that cannot be read or decrypted fails the run where the host's variables are needed, which may be never: `--limit`,
 * `--syntax-check`.
 */
const layersOf = (variables: HostVariables, host: Host): readonly Vars[] => {
  try {
    return variables.layers(host);
  } catch (error) {
    if (error instanceof KplayError) return [];
    throw error;
  }
};

/** Whether the user has listed a name in `kube_custom_variables`. */
const customNames = (all: readonly Given[], schema: VariableSchema): ((name: string) => boolean) => {
  const { type } = schema.get('kube_custom_variables')!;
  const names = all.filter(({ name }) => name === 'kube_custom_variables').flatMap(({ value }) => coerce(type, value));
  return name => names.includes(name);
};

const findingsIn = (values: readonly Given[], schema: VariableSchema, isCustom: (name: string) => boolean): readonly Finding[] => {
  const intended = new Map([...new Set(values.map(({ name }) => name))].map(name => [name, intendedName(name, schema)]));
  let words: ReadonlySet<string> | undefined;
  return values.flatMap((given): readonly Finding[] => {
    const { name, value } = given;
    const type = schema.get(name)?.type;
    const mistake = type && mistakeIn(name, type, checkable(coerce(type, value)));
    if (mistake) return [{ ...given, ...mistake }];
    const meant = intended.get(name);
    if (meant === undefined || isCustom(name)) return [];
    // `-e nodes=n4` would drain every node, whatever `nodes` means in other runbooks.
    const isArgument = schema.get(meant)?.runbooks !== undefined;
    if (isArgument ? intended.has(meant) : (words ??= shippedWords()).has(name)) return [];
    return [{ ...given, message: `unknown variable ${name}`, hint: `did you mean "${meant}"?` }];
  });
};

/** A template that needs more than the inventory has is taken as it is written. */
const evaluated = ({ name, value, host }: Given, project: Project, directory: string): Value => {
  if (!isTemplate(value)) return value;
  try {
    return (host ? project.hostScope(host, directory) : project.scope(new Map(), directory)).lookup(name) ?? value;
  } catch (error) {
    if (error instanceof KplayError) return value;
    throw error;
  }
};

/** Lines without an excerpt of the source, because a host's line in an inventory may hold its password. */
const describer = ({ inventory, vault }: Project, settings: Settings, directories: readonly string[]) => {
  const places = new VariableLocations(inventory, settings.inventory, directories, vault);
  const files = settings.extraVars.flatMap(option => (option.startsWith('@') ? [resolve(option.slice(1))] : []));
  const placeOf = ({ name, value, host }: Finding): string => {
    const at = host ? places.ofHost(host, name, value) : places.inFiles(files, name, value);
    if (at) return shortPlace(at);
    return host ? `host ${host.name}` : '-e';
  };
  return (findings: readonly Finding[]): readonly string[] =>
    [...new Set(findings.map(one => `${placeOf(one)}: ${one.message}${one.hint === undefined ? '' : ` (${one.hint})`}`))].toSorted(
      new Intl.Collator('en', { numeric: true }).compare,
    );
};

const shortPlace = ({ file, line }: Source): string => `${relative('.', file).startsWith('..') ? file : relative('.', file)}:${line}`;
