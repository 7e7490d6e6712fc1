import * as z from 'zod';
import { defaultOf, textOf } from '../../docs/settings-docs.ts';
import { configOptions } from '../../../app/settings/kplay-config.ts';
import { only, type Schema, tolerating, YAML_BOOLEAN } from './values.ts';

/** The JSON Schema of kplay.config.yaml, from its zod schemas. */
export const configSchema = (): Schema =>
  only(
    Object.fromEntries(
      configOptions('.').map(({ key, option, schema }) => {
        const { $schema: _, ...value } = z.toJSONSchema(schema, { target: 'draft-7', io: 'input', override: asWritten });
        const preset = defaultOf(option);
        return [key, { description: textOf(option) + (preset === '' ? '' : `; default: ${preset}`), ...value }];
      }),
    ),
  );

/** Editors read `yes` as a string and an unquoted 2.18 as a number, and show no description next to `anyOf`. */
const asWritten = ({ jsonSchema }: { readonly jsonSchema: z.core.JSONSchema.BaseSchema }): void => {
  const { type, enum: choices, anyOf } = jsonSchema;
  const numbers = (choices ?? []).map(Number).filter(Number.isFinite);
  if (anyOf?.length === 2) Object.assign(jsonSchema, { anyOf: undefined }, tolerating(anyOf[1]!, anyOf[0]!));
  if (type === 'boolean') Object.assign(jsonSchema, { type: undefined }, tolerating({ type: 'string', pattern: YAML_BOOLEAN }, { type }));
  if (numbers.length > 0) Object.assign(jsonSchema, { type: undefined, enum: undefined }, tolerating({ enum: numbers }, { enum: choices }));
};
