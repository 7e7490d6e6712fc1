import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { MAX_HOSTS } from '../../lab/test-labs.ts';
import { KplayError } from '../../model/errors.ts';
import { fileAt } from '../../model/files/file-at.ts';
import { Moment } from '../../ansible/value/datetime.ts';
import { decodeText } from '../../model/text/decode-text.ts';
import { didYouMean } from '../../model/text/nearest.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Dict } from '../../ansible/value/value.ts';
import type { YamlEntry, YamlNode } from '../../ansible/yaml/node.ts';
import { parseYaml } from '../../ansible/yaml/parse.ts';

// Readers for the fields of scenario files. Each fails with E_SYNTAX at the field's location. An empty value counts as absent.

type Field = YamlNode | undefined;

export const syntaxError = ({ at }: Pick<YamlNode, 'at'>, message: string, hint?: string): KplayError =>
  new KplayError('E_SYNTAX', message, { at, hint });

/** A duplicate key is an error, because it could drop a host. */
export const readYaml = (file: string, prepare = (text: string): string => text): YamlNode =>
  parseYaml(prepare(decodeText(bytesOf(file), file)), file, {
    warn: twice => {
      throw syntaxError(twice, 'duplicate key');
    },
  });
const bytesOf = (file: string): Buffer => {
  try {
    return readFileSync(file);
  } catch (cause) {
    throw new KplayError('E_FILE', `${file} cannot be read`, { cause });
  }
};

export const isGiven = (node: Field): node is YamlNode => node !== undefined && node.value !== null;

export const entriesOf = (node: Field, what: string): readonly YamlEntry[] => {
  if (isGiven(node) && node.kind !== 'mapping') throw syntaxError(node, `${what} must be a mapping`);
  return node?.entries() ?? [];
};

export const refuseUnknownKeys = (node: YamlNode, what: string, known: readonly string[]): void => {
  for (const { key } of entriesOf(node, what))
    if (!known.includes(str(key.value)))
      throw syntaxError(key, `unknown key "${str(key.value)}" in ${what}`, choiceHint(str(key.value), known));
};
export const choiceHint = (given: string, known: readonly string[]): string =>
  didYouMean(given, known) ?? `expected one of: ${known.join(', ')}`;

export const itemsOf = (node: Field, what: string): readonly YamlNode[] => {
  if (isGiven(node) && node.kind !== 'sequence') throw syntaxError(node, `${what} must be a list`);
  return node?.items() ?? [];
};

export const textOf = (node: YamlNode, what: string): string => {
  if (node.value instanceof Moment) return node.value.toString();
  if (typeof node.value !== 'string' || node.value === '') throw syntaxError(node, `${what} must be a string`);
  return node.value;
};

export const oneOf = <T extends string>(node: YamlNode, what: string, known: readonly T[]): T => {
  const given = textOf(node, what);
  const found = known.find(one => one === given);
  if (found === undefined) throw syntaxError(node, `unknown ${what} "${given}"`, choiceHint(given, known));
  return found;
};

export const varsOf = (node: Field, what: string): Dict =>
  new Map(entriesOf(node, what).map(({ key, value }) => [textOf(key, 'the name of a variable'), value.value]));

/** A host's variables, which must not override how the host is reached. */
export const hostVarsOf = (node: Field): Dict => {
  const way = node?.entries().find(({ key }) => /^ansible_(connection|(ssh_)?(host|port))$/.test(str(key.value)));
  if (way) throw syntaxError(way.key, `${str(way.key.value)} cannot be set in a scenario`, 'remove it: scenarios always run on lab hosts');
  return varsOf(node, 'the variables of a host');
};

export const groupOf = (node: YamlNode): string => textOf(node, 'the name of a group');

export const groupVarsOf = (node: Field): ReadonlyMap<string, Dict> =>
  new Map(entriesOf(node, 'group_vars').map(({ key, value }) => [groupOf(key), varsOf(value, 'the variables of a group')]));

export const hostNameOf = (node: YamlNode): string => {
  const name = textOf(node, 'the name of a host');
  if (name.length > 63 || !/^[a-z\d]+([._-]+[a-z\d]+)*$/i.test(name) || /\.[._-]|[_-]\.|^[\d.]+$|^localhost$/i.test(name))
    throw syntaxError(node, `invalid host name "${name}"`, 'use up to 63 letters and digits, with "-", "_" or "." between them');
  return name;
};

export const requireHostCount = (node: YamlNode, count: number): void => {
  if (!Number.isInteger(count) || count < 1 || count > MAX_HOSTS)
    throw syntaxError(node, `a scenario must have 1 to ${MAX_HOSTS} hosts, not ${count}`);
};

/** Resolves a path relative to the file that contains it. */
export const pathOf = (node: YamlNode, kind: 'playbook' | 'directory'): string => {
  const path = resolve(dirname(node.at.file), textOf(node, `the name of a ${kind}`));
  if (fileAt(path)?.isDirectory() !== (kind === 'directory')) throw syntaxError(node, `the ${kind} ${path} does not exist`);
  return path;
};

/** `name.yaml` or `name.yml`, if either exists. */
export const yamlIn = (directory: string, name: string): string | undefined =>
  [`${name}.yaml`, `${name}.yml`].map(file => join(directory, file)).find(file => fileAt(file)?.isFile());

/** The playbook that the field names, or else the one with the default name. */
export const playbookOf = (node: Field, directory: string, usual: string): string | undefined =>
  isGiven(node) ? pathOf(node, 'playbook') : yamlIn(directory, usual);
