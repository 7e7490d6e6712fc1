import type { InheritedKeywords } from '../../ansible/playbook/types.ts';
import { markAllUnsafe } from '../../ansible/value/unsafe.ts';
import type { Value } from '../../ansible/value/value.ts';
import type { Vars } from '../../ansible/vars/layered.ts';
import type { ConnectionDefaults } from '../options.ts';

/** For a delegated task: the address of the host it is delegated to. */
const delegated = (delegate: Value): string =>
  `{% set delegate %}${String(delegate)}{% endset %}` +
  "{% set host = inventory_hostname if delegate in ['', omit] else delegate %}{% set known = hostvars[host] | default({}) %}" +
  '{{ known.ansible_host | default(known.ansible_ssh_host) | default(host) }}';

/** The same for all tasks of a run. */
export const fixedConnectionVariables = ({ connection = 'ssh', timeoutMs }: ConnectionDefaults): Vars =>
  new Map<string, Value>([
    ['ansible_connection', connection],
    ['ansible_timeout', timeoutMs / 1000],
    ['ansible_shell_executable', '/bin/sh'],
    ['ansible_pipelining', false],
    ['ansible_module_compression', 'ZIP_DEFLATED'],
  ]);

/**
 * Connection variables that Ansible adds to a task's own, with the lowest precedence (PlayContext.update_vars). Where only one of two
 * spellings is given, the other has its value.
 */
export const connectionVariables = (
  host: string,
  { delegateTo, remoteUser, connection }: InheritedKeywords,
  defaults: ConnectionDefaults,
  isGiven: (name: string) => boolean,
): Vars => {
  const vars = new Map<string, Value>();
  if (connection) vars.set('ansible_connection', connection.value);
  const pair = (one: string, other: string, value: Value): void => {
    vars.set(one, isGiven(other) ? `{{ ${other} }}` : value).set(other, isGiven(one) ? `{{ ${one} }}` : value);
  };
  if (delegateTo) for (const name of ['ansible_host', 'ansible_ssh_host']) vars.set(name, delegated(delegateTo.value));
  else pair('ansible_host', 'ansible_ssh_host', host);
  const user = remoteUser?.value ?? defaults.user;
  if (user !== undefined) pair('ansible_user', 'ansible_ssh_user', user);
  if (defaults.password !== undefined) pair('ansible_password', 'ansible_ssh_pass', markAllUnsafe(defaults.password));
  return vars;
};
