import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';

type Data = Readonly<Record<string, unknown>>;

/** The roles that site.yaml, scale-out.yaml and status.yaml run on every node. */
const ROLES = 'roles/{cluster,preflight,runtime,host,pki,node,flannel,policies,tenants,metallb,smoke,status}';
const filesOf = (...patterns: readonly string[]): readonly (readonly [name: string, data: unknown])[] => {
  const cwd = join(import.meta.dirname, '../../playbooks');
  return globSync([...patterns], { cwd }).map(name => [name, parse(readFileSync(join(cwd, name), 'utf8'))]);
};

/** A list with an item for each node. */
const ALL_NODES = /ansible_play_(?:hosts|batch)|groups\[(?:'nodes'|'all'|group)\]|groups\.(?:nodes|all)|node_objects/;
/** Uses that need no pass over the list, or only one that ends at the control plane nodes. */
const HARMLESS = /ansible_play_\w+ \| length|(?:select|reject)\('in', ansible_play_\w+\)/g;

/** Whether the templates in a value read such a list, directly or through these variables. */
const readsAllNodes = (value: unknown, variables: Data, seen = new Set<string>()): boolean => {
  const text = JSON.stringify(value).replaceAll(HARMLESS, '');
  const names = new Set(text.match(/\w+/g)).difference(seen);
  for (const name of names) seen.add(name);
  return ALL_NODES.test(text) || [...names].some(name => Object.hasOwn(variables, name) && readsAllNodes(variables[name], variables, seen));
};

/** The names of the plays, blocks and tasks that read such a list on each host. */
const quadraticIn = (nodes: readonly Data[], outer: Data, isOnce = false): readonly string[] =>
  nodes.flatMap(({ name, vars, register: _register, block, rescue, always, pre_tasks, tasks, ...keywords }) => {
    const [variables, once] = [{ ...outer, ...(vars as Data | undefined) }, isOnce || keywords['run_once'] === true];
    const inner = [block, rescue, always, pre_tasks, tasks].flatMap(list => (list as Data[] | undefined) ?? []);
    return [...(!once && readsAllNodes(keywords, variables) ? [String(name)] : []), ...quadraticIn(inner, variables, once)];
  });

test('no task reads a list of all nodes once for each node', () => {
  const variables: Data = Object.assign({}, ...filesOf(`${ROLES}/{defaults,vars}/main.yml`).map(([, data]) => data));
  const found = filesOf('{k8s,scale-out,status}.yaml', `${ROLES}/tasks/*.yml`).flatMap(([file, data]) =>
    quadraticIn(data as Data[], variables).map(task => `${file}: ${task}`),
  );
  expect(found.toSorted()).toEqual([
    // recover.yaml includes it with run_once.
    'roles/node/tasks/delete-stale-nodes.yml: Delete the Nodes that are neither in the inventory nor Ready',
    // It follows the restart of a node, which takes far longer.
    'roles/node/tasks/healthy.yml: Reach the canary pod from another node',
  ]);
});
