import { dirname } from 'node:path';
import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { didYouMean } from '../../model/text/nearest.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import type { YamlNode } from '../../ansible/yaml/node.ts';
import { parseYaml } from '../../ansible/yaml/parse.ts';
import { OPTIONS, type Options } from './definitions/index.ts';
import type { Option } from './option.ts';
import type { SchemaBuilder } from './value-types.ts';

const BUILDER: SchemaBuilder = {
  array: z.array,
  boolean: z.boolean,
  enum: z.enum,
  int: z.int,
  number: z.number,
  preprocess: z.preprocess,
  record: z.record,
  string: z.string,
  union: z.union,
};

/** The options of kplay.config.yaml with their schemas. Paths are relative to `dir`. */
export const configOptions = (dir: string): readonly { name: string; key: string; option: Option; schema: z.ZodType }[] =>
  Object.entries<Option>(OPTIONS).flatMap(([name, option]) =>
    option.config === undefined ? [] : [{ name, key: option.config, option, schema: option.type.schema!(BUILDER, dir) }],
  );

/** Reads kplay.config.yaml. Paths are relative to the file. Fails with E_YAML or E_USAGE. */
export const readKplayConfig = (text: string, file: string): Options => {
  const root = parseYaml(text, file);
  const options = configOptions(dirname(file));
  // Unlike ansible.cfg, this file is read only by kplay, so an unknown key is an error.
  const schema = z.strictObject(Object.fromEntries(options.map(option => [option.key, option.schema.optional()])));
  const read = schema.safeParse(toPlain(root.value) ?? {});
  if (!read.success) throw refused(read.error.issues[0], Object.keys(schema.shape), root);
  return Object.fromEntries(options.flatMap(({ name, key }) => (read.data[key] === undefined ? [] : [[name, read.data[key]]])));
};

const refused = (issue: z.core.$ZodIssue | undefined, known: readonly string[], root: YamlNode): KplayError => {
  const path = issue?.path ?? [];
  if (issue?.code === 'unrecognized_keys') {
    const [key = ''] = issue.keys;
    return new KplayError('E_USAGE', `unknown setting "${key}"`, {
      at: root.entries().find(entry => entry.key.value === key)?.key.at,
      hint: didYouMean(key, known) ?? `valid settings: ${known.join(', ')}`,
    });
  }
  const node = path.reduce((parent: YamlNode, key) => parent.get(String(key)) ?? parent.items()[Number(key)] ?? parent, root);
  const given = node.kind === 'scalar' ? String(node.value) : '';
  const values = issue?.code === 'invalid_value' ? issue.values.map(String) : [];
  const message =
    values.length > 0
      ? `"${given}" is not one of: ${values.join(', ')}`
      : (issue?.message.replace(/^Invalid input: /, '') ?? 'not a mapping');
  const hint = didYouMean(given, values);
  return new KplayError('E_USAGE', path.length === 0 ? message : `${path.join('.')}: ${message}`, {
    at: node.at,
    ...(hint !== undefined && { hint }),
  });
};
