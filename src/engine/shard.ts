import type { Catalog } from '../model/catalog.ts';
import { KplayError } from '../model/errors.ts';
import type { Source } from '../model/source.ts';
import { isSet } from '../ansible/playbook/fields.ts';
import type { Play, Task } from '../ansible/playbook/types.ts';
import { moduleOf } from '../ansible/playbook/module-choice.ts';
import type { Value } from '../ansible/value/value.ts';

/** One of several processes that run the same playbooks, each on its own hosts (docs/guides/shards.md). */
export interface Shard {
  /** This shard's position in the result of `meet`. */
  readonly index: number;
  owns(host: string): boolean;
  /** A barrier: resolves when every shard has called it, with the JSON message of each shard, this one included. */
  meet<Said extends object>(said: Said): Promise<readonly Said[]>;
}

export const unsupportedInShards = (what: string, at?: Source): KplayError =>
  new KplayError('E_USAGE', `${what} is not supported with --shards`, { at, hint: 'run this part of the playbook without --shards' });

export const controllerTaskInShards = (at?: Source): KplayError => unsupportedInShards('a task on the controller', at);

/**
 * The facts and registered variables of other shards' hosts. Only their names are known, so reading one is an error instead of undefined.
 */
export class OtherShardVariables extends Map<string, Value> {
  override get(name: string): undefined {
    if (this.has(name)) throw unsupportedInShards(`reading ${name} of another host`);
    return undefined;
  }
}

const firstOf = (reasons: Readonly<Record<string, boolean>>, at: Source): KplayError | undefined => {
  const [what] = Object.entries(reasons).find(([, holds]) => holds) ?? [];
  return what === undefined ? undefined : unsupportedInShards(what, at);
};

/** The error for a play keyword that shards do not support. */
export const shardErrorOfPlay = ({ rolling, strategy, order, varsPrompt, at }: Play): KplayError | undefined =>
  firstOf(
    {
      rolling: rolling !== undefined,
      [`strategy: ${strategy}`]: strategy !== 'linear',
      'order: shuffle': /shuffle|\{/.test(String(order?.value)),
      vars_prompt: varsPrompt.length > 0,
    },
    at,
  );

/** Modules that change the inventory or write on the controller. */
const FOR_ALL_HOSTS: ReadonlySet<string | undefined> = new Set(['add_host', 'group_by', 'fetch']);
const META_OF_ALL = /end_play|end_batch|clear_host_errors|clear_facts|refresh_inventory/;

/** The error for a module or task keyword that shards do not support. */
export const shardErrorOfTask = (task: Task, catalog: Catalog): KplayError | undefined => {
  const { action, args, throttle, delegateFacts, at } = task;
  const name = moduleOf(task, catalog)?.name;
  const verb = String(args.get('_raw_params')?.value);
  return firstOf(
    {
      [String(name)]: FOR_ALL_HOSTS.has(name),
      [`meta: ${verb}`]: action === 'meta' && META_OF_ALL.test(verb),
      'pause with a prompt': name === 'pause' && !args.has('seconds') && !args.has('minutes'),
      throttle: isSet(throttle),
      delegate_facts: isSet(delegateFacts),
    },
    at,
  );
};
