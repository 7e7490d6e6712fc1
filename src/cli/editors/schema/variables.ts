import { variableSchema } from '../../../cluster/variables/schema.ts';
import type { VariableType } from '../../../cluster/variables/types.ts';
import { described, MAPPING, orText, ref, type Schema, type Schemas, tolerating, VALUES } from './values.ts';

const TEXT: Schema = { type: ['string', 'null'] };

/** Only the outermost type: any part of a value may be a template, and a string may spell a list or a dict. */
const schemaOf = ({ kind, choices }: VariableType): Schema => {
  if (kind === 'boolean' || kind === 'number') return ref(kind);
  if (kind === 'list') return tolerating(TEXT, { type: 'array', ...(choices && { items: orText({ enum: choices }) }) });
  if (kind === 'dict') return tolerating(TEXT, { type: 'object' });
  return choices ? orText({ enum: choices }) : {};
};

/** The variables of the cluster runbooks, as properties of a mapping. */
export const clusterProperties = (): Schemas =>
  Object.fromEntries([...variableSchema()].map(([name, { type, description }]) => [name, described(description, schemaOf(type))]));

/** A file in group_vars or host_vars. One that is encrypted as a whole is a string. */
export const variablesSchema = (properties: Schemas): Schema => ({
  ...tolerating({ type: 'string', pattern: '^\\$ANSIBLE_VAULT;' }, { ...MAPPING, properties }),
  definitions: VALUES,
});
