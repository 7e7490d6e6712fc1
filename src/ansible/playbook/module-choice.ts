import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Plain } from '../../model/module.ts';
import { type Catalog, isThirdParty, type ModuleDefinition as Definition } from '../../model/catalog.ts';
import { toPlain } from '../value/plain.ts';
import { str } from '../value/repr.ts';
import type { Value } from '../value/value.ts';
import type { Action } from './types.ts';
import { holdsTemplate } from './fields.ts';
import type { Task } from './types.ts';

/** The module that does a task. */
export const moduleOf = ({ action, actionAsWritten, isAnsibles }: Task, catalog: Catalog): Definition | undefined =>
  isAnsibles === true ? catalog.thirdParty?.module?.(actionAsWritten) : catalog.get(action);

type Context = Pick<Task, 'native' | 'collections'>;

/**
 * Whether a task asks for a collection's API module, by its full name or through `collections`. kplay's modules of those names work
 * differently (docs/guides/kubernetes-api.md), so they only stand in where the collection's cannot run.
 */
export const asksForCollection = (asWritten: string, { native, collections }: Context, own: Definition): boolean => {
  if (own.kind !== 'api' || own.collections === undefined) return false;
  if (native !== undefined) return !native;
  const searched = [collections?.value].flat();
  return own.collections.some(name => asWritten === `${name}.${own.name}` || (asWritten === own.name && searched.includes(name)));
};

/** Whether Ansible's module has to do a task for which kplay has one: that lacks an argument or a value which Ansible's documents, or `native` says no. */
export const isAnsibles = ({ asWritten, args }: Pick<Action, 'asWritten' | 'args'>, context: Context, catalog: Catalog): boolean => {
  const own = catalog.get(asWritten);
  if (own === undefined || isThirdParty(own) || own.open === true || own.standsFor !== undefined) return false;
  if (context.native === false && own.kind === 'module') return true;
  if (asksForCollection(asWritten, context, own)) {
    const options = catalog.thirdParty?.optionsOf?.(asWritten);
    return options !== undefined && [...args.keys()].every(name => isComputed(name) || options.has(name));
  }
  const lacking = [...args].filter(([name, { value }]) => lacks(own, name, value));
  const documented = lacking.length === 0 ? undefined : catalog.thirdParty?.optionsOf?.(asWritten);
  return (
    lacking.every(([name, { value }]) => {
      const values = documented?.get(name);
      return takes(own, name) ? values?.includes(str(value)) === true : documented?.has(name) === true;
    }) && lacking.length > 0
  );
};

const isComputed = (name: string): boolean => name.startsWith('_') || name.includes('{{');
const takes = (definition: Definition, name: string): boolean => canonical(name, definition) in definition.args.shape;
const lacks = (own: Definition, name: string, value: Value): boolean => {
  if (isComputed(name)) return false;
  if (!takes(own, name)) return true;
  const plain = typeof value === 'string' && !holdsTemplate(value) ? literal(value) : undefined;
  return plain !== undefined && !z.safeParse(own.args.shape[canonical(name, own)]!, plain).success;
};

/** An argument's name in the module's schema. */
export const canonical = (name: string, { freeForm, aliases }: Definition): string =>
  name === '_raw_params' && freeForm !== undefined ? freeForm : (aliases?.[name] ?? name);

/** A value as modules take it; undefined where that depends on something. */
export const literal = (value: Value): Plain | undefined => {
  try {
    return toPlain(value);
  } catch (error) {
    if (error instanceof KplayError) return undefined;
    throw error;
  }
};
