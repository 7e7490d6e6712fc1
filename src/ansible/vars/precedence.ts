import type { Value } from '../value/value.ts';
import type { Layer, Vars } from './layered.ts';
import { mergedVars } from './merge.ts';

/** Where one task's variables come from. Lists go from low to high; what is absent is empty. */
export interface VariableSources {
  /** defaults/ of the play's roles in their order, then of the task's own role: its dependencies, the roles around it, itself. */
  readonly roleDefaults?: readonly Vars[];
  /** `HostVariables.layers`: inventory, group_vars and host_vars. */
  readonly host?: readonly Vars[];
  /** `factVars`. */
  readonly facts?: Vars;
  /** The play's `vars`, and the answers of vars_prompt. */
  readonly playVars?: readonly Vars[];
  readonly varsFiles?: readonly Vars[];
  /** vars/ of all roles in the play. */
  readonly roleVars?: readonly Vars[];
  /** vars/ and `vars:` of the roles around the task's role, vars/ of its dependencies, then its own vars/ and `vars:`. */
  readonly ownRoleVars?: readonly Vars[];
  /** `vars` of the blocks and includes around the task, outermost first. */
  readonly blockVars?: readonly Vars[];
  readonly taskVars?: Vars;
  /** What include_vars has read for the host. */
  readonly includeVars?: Vars;
  /** What set_fact and register have stored for the host. */
  readonly setFacts?: Vars;
  /** Names of those that are untainted: no host had a part in their values. */
  readonly untaintedFacts?: ReadonlySet<string>;
  /** Parameters where the role is used, outermost role first. */
  readonly roleParams?: readonly Vars[];
  /** `vars` of include_role and include_tasks on the way to the task. */
  readonly includeParams?: readonly Vars[];
  readonly extraVars?: Vars;
  /** Dicts of the same name are merged (`hash_behaviour = merge`); otherwise the highest one counts. */
  readonly merges?: boolean;
}

/** Variables whose values are tainted: hosts or lookup plugins had a part in them. */
export class TaintedVars extends Map<string, Value> {}

const optional = (vars: Vars | undefined): readonly Vars[] => (vars ? [vars] : []);
/** Layers whose values may hold templates. */
const templated = (list: readonly Vars[] = []): Layer[] =>
  list.filter(({ size }) => size > 0).map(vars => ({ vars, final: false, isTainted: () => vars instanceof TaintedVars }));
/** A layer of values that are not templated again, but for those that are known to be untainted. */
const final = (vars: Vars | undefined, untainted?: ReadonlySet<string>): Layer[] =>
  optional(vars).map(one => ({ vars: one, final: true, isTainted: name => untainted?.has(name) !== true }));

/** Ansible's order of precedence, lowest first (ansible.vars.manager.VariableManager.get_vars). */
export const layersByPrecedence = (sources: VariableSources): readonly Layer[] =>
  sources.merges === true ? layersOf(withWholeTasks(sources)).map(layer => ({ ...layer, merges: true })) : layersOf(sources);

/** Variables of tasks replace those of the blocks and includes around them even where dicts are merged. */
const withWholeTasks = ({ blockVars = [], taskVars, includeParams = [], ...sources }: VariableSources): VariableSources => ({
  ...sources,
  taskVars: mergedVars([...blockVars, ...optional(taskVars)], false),
  includeParams: [mergedVars(includeParams, false)],
});

const layersOf = (sources: VariableSources): readonly Layer[] => [
  ...templated(sources.roleDefaults),
  ...templated(sources.host),
  ...final(sources.facts),
  ...templated(sources.playVars),
  ...templated(sources.varsFiles),
  ...templated(sources.roleVars),
  ...templated(sources.ownRoleVars),
  ...templated(sources.blockVars),
  ...templated(optional(sources.taskVars)),
  ...templated(optional(sources.includeVars)),
  ...final(sources.setFacts, sources.untaintedFacts),
  ...templated(sources.roleParams),
  ...templated(sources.includeParams),
  ...templated(optional(sources.extraVars)),
];
