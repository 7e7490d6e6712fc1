import { keyOf, knownHostsOf, type Lab, registryOf } from '../../lab/lab.ts';
import type { HostSpec } from '../../lab/index.ts';
import { KplayError } from '../../model/errors.ts';
import type { Address } from '../../model/session.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { Bytes } from '../../ansible/value/kinds.ts';
import { repr, str } from '../../ansible/value/repr.ts';
import { UnsafeText } from '../../ansible/value/unsafe.ts';
import { type Dict, Float, type Value } from '../../ansible/value/value.ts';
import { VaultedText } from '../../ansible/value/vaulted.ts';
import type { Scenario } from './scenario.ts';

/** Ignores the user's and the system's SSH configuration, which could redirect any host name. */
const sshArgsOf = (lab: Lab): readonly string[] => [
  '-F',
  'none',
  ...[`UserKnownHostsFile="${knownHostsOf(lab)}"`, 'StrictHostKeyChecking=yes', 'IdentitiesOnly=yes'].flatMap(option => ['-o', option]),
];

const dict = (fields: Readonly<Record<string, Value>>): Dict => new Map(Object.entries(fields));
const namesOnly = (names: readonly string[]): Dict => new Map(names.map(name => [name, null]));

/** The scenario's hosts as a YAML inventory. `inLab` has the matching lab hosts in the same order. */
export const inventoryText = ({ hosts, groupVars, children }: Scenario, inLab: readonly HostSpec[], lab: Lab): string => {
  // Set as host variables, so that they override the project's group_vars for its real hosts.
  const login = dict({
    ansible_connection: 'ssh',
    ansible_port: 22,
    ansible_user: 'root',
    ansible_ssh_private_key_file: keyOf(lab),
    ansible_ssh_common_args: sh`${sshArgsOf(lab)}`,
  });
  const withVars = new Map(hosts.map(({ name, vars }, i) => [name, new Map([['ansible_host', inLab[i]!.address], ...login, ...vars])]));
  const ofLab = dict({ lab_gateway: lab.gateway, ...(inLab.some(({ docker }) => docker) && { lab_registry: registryOf(lab) }) });
  const groupOf = (name: string): Dict =>
    dict({
      hosts: name === 'all' ? withVars : namesOnly(hosts.filter(({ groups }) => groups.includes(name)).map(host => host.name)),
      children: namesOnly(children.get(name) ?? []),
      vars: new Map([...(name === 'all' ? ofLab : []), ...(groupVars.get(name) ?? [])]),
    });
  const names = new Set(['all', ...hosts.flatMap(({ groups }) => groups)]);
  return `${yamlText(new Map([...names].map(name => [name, groupOf(name)])))}\n`;
};

/** Serializes a parsed value back to equivalent YAML. Vaulted values stay encrypted. */
export const yamlText = (value: Value): string => {
  if (value instanceof VaultedText) return `!vault ${quoted(value.ciphertext)}`;
  if (value instanceof UnsafeText) return `!unsafe ${quoted(value.text)}`;
  if (value instanceof Bytes) return `!!binary ${quoted(value.bytes.toString('base64'))}`;
  if (value instanceof Float) return `!!float ${quoted(repr(value))}`;
  if (Array.isArray(value)) return `[${value.map(yamlText).join(', ')}]`;
  if (value instanceof Map) return `{${[...value].map(([key, item]) => `${yamlText(key)}: ${yamlText(item)}`).join(', ')}}`;
  return typeof value === 'string' ? quoted(value) : value === null ? 'null' : str(value).toLowerCase();
};
const quoted = (text: string): string =>
  JSON.stringify(text).replaceAll(
    /[\u007f-\u009f\u2028\u2029\ufeff-\uffff]/g,
    one => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/**
 * Allows connections only to the lab's hosts, with the lab's SSH settings, and to the controller as localhost. The inventory alone cannot
 * enforce that, because host_vars, add_host and delegate_to can name real machines. Fails with E_ROUTE.
 */
export const restrictToLab =
  (hosts: readonly HostSpec[], lab: Lab) =>
  ({ sshExecutable: _mayLeadElsewhere, ...address }: Address): Address => {
    const { name, connection, plugin = connection, host, port = 22 } = address;
    const isOfScenario = hosts.some(one => one.name === name);
    if (plugin === 'local' && !isOfScenario && ['localhost', '127.0.0.1', '::1'].includes(name)) return address;
    if (['ssh', 'openssh'].includes(plugin) && port === 22 && hosts.some(one => one.address === host))
      return { ...address, port, privateKeyFile: keyOf(lab), sshArgs: { before: sshArgsOf(lab), after: [] } };
    const way = ['ssh', 'openssh'].includes(plugin) ? `at ${host} port ${port}` : `by connection ${plugin}`;
    throw new KplayError('E_ROUTE', `${name} ${way} is not a host of this scenario: refusing to connect`, {
      hint: isOfScenario
        ? 'a variable overrides its address, possibly in host_vars next to the playbook: rename the host in the scenario'
        : 'add a host of that name to the scenario',
    });
  };
