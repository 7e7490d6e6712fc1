import * as z from 'zod';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { KplayError } from '../../model/errors.ts';
import { isFields } from '../../model/json.ts';
import type { Controller, Plain } from '../../model/module.ts';
import { parseManifests } from '../../cluster/kubernetes/manifests.ts';
import { argsOf, bool, optional, str } from '../arguments/args.ts';
import { readDecrypted } from '../files/content-source.ts';

/** The arguments of a k8s task that specify its objects. */
interface DefinitionArgs {
  readonly definition?: Plain | undefined;
  readonly src?: string | undefined;
  readonly template?: Plain | undefined;
  readonly kind?: string | undefined;
  readonly api_version: string;
  readonly name?: string | undefined;
  readonly namespace?: string | undefined;
}
/** One object of a task. */
export interface Definition {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly manifest: Manifest;
}

const templateArgs = argsOf(() => ({
  path: str,
  newline_sequence: optional(str),
  block_start_string: optional(str),
  block_end_string: optional(str),
  variable_start_string: optional(str),
  variable_end_string: optional(str),
  trim_blocks: bool.default(true),
  lstrip_blocks: bool.default(false),
}));

/** All objects in the order given, with lists flattened. The arguments supply the fields that a definition omits. */
export const definitionsOf = async (params: DefinitionArgs, controller: Controller): Promise<readonly Definition[]> => {
  const written = await manifestsOf(params, controller);
  return written.flatMap(manifest => expandList(manifest, params)).map(manifest => definitionOf(manifest, params));
};

const manifestsOf = async ({ definition, src, template }: DefinitionArgs, controller: Controller): Promise<readonly Manifest[]> => {
  if (definition !== undefined) return parseDefinition(definition, 'definition');
  if (src !== undefined) return readManifests(controller.find(src, 'files'), controller);
  if (template === undefined) return [{}];
  const all: Manifest[] = [];
  for (const one of Array.isArray(template) ? (template as readonly Plain[]) : [template]) all.push(...(await rendered(one, controller)));
  return all;
};
const parseDefinition = (definition: Plain, where: string): readonly Manifest[] => {
  if (typeof definition === 'string') return parseManifests(definition, where);
  if (Array.isArray(definition)) return (definition as readonly Plain[]).flatMap(one => parseDefinition(one, where));
  if (isFields(definition)) return [definition as Manifest];
  throw new KplayError('E_ARGS', `${where}: an object must be a mapping, got ${JSON.stringify(definition)}`);
};
const readManifests = async (file: string, controller: Controller): Promise<readonly Manifest[]> => {
  try {
    return parseManifests(Buffer.from(await readDecrypted(file, controller)).toString(), file);
  } catch (cause) {
    if (cause instanceof KplayError) throw cause;
    throw new KplayError('E_FILE', `could not read ${file}`, { cause, detail: String(cause) });
  }
};

const rendered = async (template: Plain, controller: Controller): Promise<readonly Manifest[]> => {
  const parsed = templateArgs.safeParse(typeof template === 'string' ? { path: template } : template);
  if (!parsed.success) throw new KplayError('E_ARGS', `template: ${parsed.error.issues.map(({ message }) => message).join('; ')}`);
  const { data } = parsed;
  const file = controller.find(data.path, 'templates');
  const text = await controller.render(file, {
    named: data.path,
    trimBlocks: data.trim_blocks,
    lstripBlocks: data.lstrip_blocks,
    ...(data.newline_sequence !== undefined && { newlineSequence: data.newline_sequence }),
    ...(data.variable_start_string !== undefined && { variableStart: data.variable_start_string }),
    ...(data.variable_end_string !== undefined && { variableEnd: data.variable_end_string }),
    ...(data.block_start_string !== undefined && { blockStart: data.block_start_string }),
    ...(data.block_end_string !== undefined && { blockEnd: data.block_end_string }),
  });
  return parseManifests(text, file);
};

/** A `List`, or a list of one kind such as `ConfigMapList`, stands for its items. */
const expandList = (manifest: Manifest, params: DefinitionArgs): readonly Manifest[] => {
  const { kind, apiVersion, items } = { kind: params.kind ?? null, apiVersion: params.api_version, ...manifest } as Manifest;
  if (typeof kind !== 'string' || !kind.endsWith('List') || !Array.isArray(items)) return [manifest];
  const common = kind === 'List' ? {} : { kind: kind.slice(0, -'List'.length), apiVersion: apiVersion ?? null };
  return (items as readonly Manifest[]).map(item => ({ ...common, ...item }));
};

const identity = z.object({
  apiVersion: z.string(),
  kind: z.string(),
  metadata: z.looseObject({ name: z.string(), namespace: z.string().optional() }),
});

const definitionOf = (written: Manifest, { kind, api_version, name, namespace }: DefinitionArgs): Definition => {
  const manifest: Manifest = {
    apiVersion: api_version,
    ...(kind !== undefined && { kind }),
    ...written,
    metadata: {
      ...(name !== undefined && { name }),
      ...(namespace !== undefined && { namespace }),
      ...(written['metadata'] as Manifest | undefined),
    },
  };
  const known = identity.safeParse(manifest);
  if (!known.success) {
    const missing = known.error.issues.map(({ path }) => path.join('.')).join(', ');
    throw new KplayError('E_ARGS', `a definition does not identify its object: ${missing}`, {
      detail: JSON.stringify(Object.keys(manifest)),
    });
  }
  const { metadata, ...type } = known.data;
  return { ...type, name: metadata.name, namespace: metadata.namespace, manifest };
};
