import type { z } from 'zod';
import type { ActionPlugin, ThirdPartyModule } from './third-party.ts';
import type { Action, AnyPlan, ApiModule, Module } from './module.ts';

/** The types that the registry and the engine use. A module's own types were checked where it was defined. */
export type AnyModule = Module<z.ZodObject, unknown, unknown, AnyPlan>;
export type AnyApiModule = ApiModule<z.ZodObject, Disposable, unknown, unknown, unknown>;
/** Modules that may change something on a host, or behind an API. */
export type HostModule = AnyModule | AnyApiModule | ThirdPartyModule | ActionPlugin;
export type ModuleDefinition = HostModule | Action;
/** Whether the module was written for Ansible instead of being built into kplay. */
export const isThirdParty = (definition: ModuleDefinition | undefined): definition is ThirdPartyModule | ActionPlugin =>
  definition?.kind === 'third-party' || definition?.kind === 'action-plugin';

/** Modules by short name and FQCN. */
export interface Catalog {
  get(name: string): ModuleDefinition | undefined;
  /** The names of the built-in modules. */
  names(): readonly string[];
  /** Unset: there are no third-party modules. */
  readonly thirdParty?: ThirdPartyRegistry;
}
/** By name and alias, with the values that are listed, if any. */
export type DocumentedOptions = ReadonlyMap<string, readonly string[] | undefined>;
export interface ThirdPartyRegistry {
  /** Ansible's module of this name, whatever kplay has for it. Undefined where it is not installed. */
  module?(name: string): ThirdPartyModule | ActionPlugin | undefined;
  /** The options that the module's documentation lists. */
  optionsOf?(name: string): DocumentedOptions | undefined;
  /** Runs a module of this name as Ansible does, whatever kplay has for it. Undefined where Ansible is not installed. */
  asAction(name: string): ActionPlugin | undefined;

  /** The directory of a playbook or role, with its `library`, `module_utils` and `collections`. */
  addProject(folder: string): void;
  /** A directory of modules. */
  addLibrary(folder: string, place: 'first' | 'last'): void;
  /** A directory of action plugins. */
  addActions(folder: string, place: 'first' | 'last'): void;
  /** A collection that `collections:` names: its modules are found by their short names. */
  searchCollection(name: string): void;
  /** Whether a collection that is installed has such a module or action plugin; undefined where there is no Ansible to ask. */
  hasModule?(name: string): boolean | undefined;
  /** Follows redirects: modules move from one collection to another. */
  currentName?(name: string): string;
  /** The full names of the modules in a group that `module_defaults` may name (`kubernetes.core.k8s`). */
  actionGroup?(name: string): ReadonlySet<string>;
}
