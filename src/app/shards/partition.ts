import type { RunOptions } from '../../engine/options.ts';
import { unsupportedInShards, controllerTaskInShards, shardErrorOfPlay, shardErrorOfTask } from '../../engine/shard.ts';
import { everyTask, isSelected } from '../../ansible/playbook/select.ts';
import type { Partition } from './controller-client.ts';

/**
 * Splits the hosts into at most `most` partitions of similar size, in inventory order. All hosts of guarded groups go into the first, so
 * that they queue for permits as in any run.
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

/** Throws E_USAGE for the first feature that needs a single process. Included tasks are only checked when they run. */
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
