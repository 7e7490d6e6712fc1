import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { variableSections } from '../src/cluster/variables/schema.ts';
import type { Variable } from '../src/cluster/variables/types.ts';
import { fileAt } from '../src/model/files/file-at.ts';
import { toJson } from '../src/ansible/value/json.ts';
import { isText } from '../src/ansible/value/kinds.ts';
import { str } from '../src/ansible/value/repr.ts';
import type { Value } from '../src/ansible/value/value.ts';
import { readVarsFile } from '../src/ansible/vars/files.ts';
import type { Vars } from '../src/ansible/vars/layered.ts';
import { Vault } from '../src/ansible/vault/vault.ts';
import { DEFAULTS } from '../src/app/settings/definitions/index.ts';
import { Project } from '../src/app/project/project.ts';
import { shippedDirectory } from '../src/app/variables/shipped.ts';

/** The roles whose variables the schema covers. */
const CLUSTER_ROLES: readonly string[] = [
  ...'cluster runtime host artifacts preflight pki etcd masters node flannel loadbalancer coredns tenants metallb'.split(' '),
  ...'smoke verify backup cordon adopt wipe status'.split(' '),
];
const PLATFORM_ROLES: readonly string[] =
  'platform ceph storage registry images ingress addons metrics logs app build deploy delivery traffic testcluster converge'.split(' ');

/** The defaults or vars of those roles. The `cluster` role takes precedence: the others' values are fallbacks for runs without it. */
export const roleVariables = (kind: 'defaults' | 'vars'): Vars =>
  new Map(
    [...CLUSTER_ROLES, ...PLATFORM_ROLES]
      .toReversed()
      .map(role => join(shippedDirectory(), 'roles', role, kind))
      .flatMap(directory => (fileAt(directory) ? readdirSync(directory).map(name => join(directory, name)) : []))
      .flatMap(file => [...readVarsFile(file)]),
  );

const INTRODUCTION = `# Cluster variables

Set these in the inventory, in \`group_vars\` or \`host_vars\`, or with \`-e\`. If two defaults are listed, the first applies
with \`kube_defaults=1\` and the second with \`kube_defaults=2\`, which \`kplay init\` sets. The variables of the
[platform](../guides/platform/README.md) follow those of the cluster.

## Validation

A run that uses kplay's runbooks or roles, directly or from your own playbook, validates the variables before it contacts a host.
So does \`--syntax-check\`. Other playbooks are not affected.

\`\`\`console
$ kplay run -i inventories/prod site.yaml -e drain_timeout=5m
ERROR! Invalid cluster variables: kube_pod_cdir, drain_timeout
  -e: invalid value: drain_timeout is a number of seconds
  inventories/prod:14: unknown variable kube_pod_cdir (did you mean "kube_pod_cidr"?)
\`\`\`

- With \`kube_defaults=2\` an invalid variable stops the run with exit code 4. With 1 it is a warning, except for those with which no cluster works, such as \`kube_pattern\`.
- kplay validates \`-e\` and the variables of the hosts in \`etcds\`, \`masters\` and \`nodes\`. It skips templates and \`!vault\` strings, and
  never prints a value.
- The platform's roles validate their essential settings again after templating. That check fails the run with either set of defaults.
- An unknown name is reported only if it looks like a typo of a known one. If the variable is your own, list it in \`kube_custom_variables\`.

Strings are converted to the variable's type for the whole run:

| Type | Accepted strings |
| --- | --- |
| boolean | \`true\`, \`yes\`, \`on\`, \`1\`, \`false\`, \`no\`, \`off\`, \`0\`, in any case |
| number | \`-e drain_timeout=600\` |
| list | \`-e kube_layers=proxy,dns\`, or JSON or YAML in brackets |
| dict | JSON or YAML in braces |

[Editors](../guides/editors-and-shells.md) complete and validate the same variables. \`npm run docs\` generates this page.
`;

/** Required variables. The reference shows their names in capitals where a default depends on them. */
const PLACEHOLDERS = ['registry', 'kube_version', 'etcd_version'];

/** docs/reference/variables.md. Defaults are evaluated from the roles, so that they cannot differ from what a run gets. */
export const variablesDocs = (): string => {
  const defaults = roleVariables('defaults');
  const given = [...defaults, ...roleVariables('vars'), ...PLACEHOLDERS.map((name): [string, Value] => [name, name.toUpperCase()])];
  const project = new Project({ ...DEFAULTS, inventory: [], collectionsPath: [], semantics: '2.18', vault: new Vault() });
  const scopes = [1, 2].map(set => project.scope(new Map([...given, ['kube_defaults', set]]), shippedDirectory()));
  const defaultOf = (name: string): string =>
    defaults.has(name) ? [...new Set(scopes.map(scope => shown(scope.lookup(name) ?? null)))].join(' / ') : 'none';
  const row = ([name, { type, description, runbooks, default: inWords }]: readonly [string, Variable]): string => {
    const of = runbooks === undefined ? '' : `${runbooks.map(runbook => `\`${runbook}\``).join(', ')}: `;
    return `| \`${name}\` | ${type.expected} | ${inWords ?? defaultOf(name)} | ${of}${description} |\n`;
  };
  const sections = Object.entries(variableSections()).map(
    ([title, variables]) =>
      `## ${title}\n\n| Variable | Type | Default | Description |\n| --- | --- | --- | --- |\n${Object.entries(variables).map(row).join('')}`,
  );
  project.close();
  return [INTRODUCTION, ...sections].join('\n');
};

const shown = (value: Value): string => {
  const text = isText(value) ? str(value) : toJson(value);
  return text === '' || value === null ? 'none' : `\`${text}\``;
};
