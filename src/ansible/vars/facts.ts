import type { Value } from '../value/value.ts';
import type { FactCache } from './fact-cache.ts';
import type { Vars } from './layered.ts';

/** How a run deals with facts. */
export interface FactRules {
  /** Keeps facts from run to run. */
  readonly factCache?: Pick<FactCache, 'read' | 'write' | 'remove'>;
  /** Left out: each fact is a variable, too. */
  readonly injectFacts?: boolean;
}

/** Facts that would change how a host is reached or what Ansible runs there are dropped (ansible.vars.clean.clean_facts). */
const REFUSED = new RegExp(
  '^(?:' +
    'ansible_(?:connection|module_compression|shell_type|shell_executable|host|user|password|port|pipelining|timeout|private_key_file)|' +
    'ansible_(?:network_os|connection_user|docker_extra_args|become|playbook_python|facts|rsync_path)|' +
    'ansible_(?:become|local|paramiko_ssh|psrp|ssh|winrm)_.*|' +
    'ansible_.*_interpreter|add_host|add_group|_ansible_.*)$',
);
/** Networks of light-weight machines are named like connection plugins. */
const KEPT = /^ansible_ssh_host_key_|^ansible_(?!become_).*_(?:bridge|gwbridge)$/;

/**
 * Gathered facts as variables: `ansible_facts`, whose keys have no `ansible_`, and, if they are injected, each fact by its full name; `ansible_local` always is.
 * Their texts are final.
 */
export const factVars = (facts: Vars, areInjected = true): Vars => {
  const names = new Map<Value, Value>(
    [...facts].map(([name, value]) => [name === 'ansible_local' ? name : name.replace(/^ansible_/, ''), value]),
  );
  const injected = [...facts].filter(([name]) => (areInjected ? !REFUSED.test(name) || KEPT.test(name) : name === 'ansible_local'));
  return new Map<string, Value>([['ansible_facts', names], ...injected]);
};
