import type { RunOptions } from '../../engine/options.ts';
import { unsupportedInShards, controllerTaskInShards, shardErrorOfPlay, shardErrorOfTask } from '../../engine/shard.ts';
import { everyTask, isSelected } from '../../ansible/playbook/select.ts';
import type { Partition } from './controller-client.ts';

/**
 * The hosts of a run in at most so many parts of about one size, in the inventory's order. Those of guarded groups are all in the first, where they queue for
 * permits as in any run.
 */
export const partitionHosts = (
  { project: { inventory }, selection: { limit }, guards }: Pick<RunOptions, 'project' | 'selection' | 'guards'>,
  most: number,
): readonly Partition[] => {
  const groups = [...guards.byGroup.keys()].flatMap(name => inventory.groups.get(name) ?? []);
  const guarded = new Set(groups.flatMap(group => inventory.hostsOf(group)));
  const { hosts } = inventory.match('all', limit);
  const first = hosts.filter(host => guarded.has(host));
  const names = [...first, ...hosts.filter(host => !guarded.has(host))].map(({ name }) => name);
  const count = Math.min(most, names.length);
  const ends = Array.from({ length: count }, (_, at) => Math.max(first.length, Math.ceil((names.length * (at + 1)) / count)));
  const parts = ends.map((end, at) => names.slice(ends[at - 1] ?? 0, end)).filter(({ length }) => length > 0);
  return parts.map((part, index) => ({ index, hosts: part }));
};

/** Throws E_USAGE for the first thing that shards could not do as one process does. What includes bring is seen only in its turn. */
export const requireShardable = ({ project: { playbooks, catalog }, selection, config }: RunOptions): void => {
  if (config.factCache) throw unsupportedInShards('the fact cache (fact_caching)');
  for (const play of playbooks.flatMap(({ plays }) => plays)) {
    const tasks = everyTask([play]).filter(task => isSelected(task, selection));
    const refusal = shardErrorOfPlay(play) ?? tasks.map(task => shardErrorOfTask(task, catalog)).find(Boolean);
    if (refusal) throw refusal;
    const local = [play.hosts, ...tasks.flatMap(({ delegateTo, connection }) => [delegateTo, connection])].find(
      keyword => keyword && ['localhost', '127.0.0.1', 'local'].includes(String(keyword.value)),
    );
    if (local) throw controllerTaskInShards(local.at);
  }
};
