import { moduleOf } from '../../ansible/playbook/module-choice.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import { merged } from '../../ansible/value/merge.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { fromPlain, type Value } from '../../ansible/value/value.ts';
import { withVaulted } from '../../ansible/value/vaulted.ts';
import type { Action, Fields, Plain } from '../../model/module.ts';
import { factsIn, isFailed, isUnreachable, registered, type Result } from '../result/result.ts';
import type { HostState } from './host-state.ts';
import type { RunContext } from './run-context.ts';
import type { TaskOnHost } from './task-on-host.ts';

/** The fact that marks a host as gathered, for `gathering: smart`. */
export const GATHERED = '_ansible_facts_gathered';
export const withGatheredFact = (result: Result): Result => {
  const facts = factsIn(result.fields);
  return facts ? { ...result, fields: { ...result.fields, ansible_facts: { ...facts, [GATHERED]: true } } } : result;
};

/** Stores a task's facts and its registered result among the host's variables. */
export const storeResult = ({ context }: Pick<TaskOnHost, 'context'>, host: HostState, task: Task, result: Result): void => {
  const definition = moduleOf(task, context.project.catalog);
  const level = definition?.kind === 'action' ? definition.facts : undefined;
  const store = level === 'set_fact' ? 'known' : level === 'include_vars' ? 'included' : 'facts';
  // A task that failed sets no facts, not even those of the items that succeeded.
  const succeeded = isFailed(result) || isUnreachable(result) ? [] : [result, ...(result.items ?? [])];
  for (const { fields, facts, included, keywordValues } of succeeded) {
    const owner = keywordValues?.delegateFacts && keywordValues.delegate !== undefined ? context.hosts(keywordValues.delegate) : host;
    const named = level === 'none' ? [] : Object.entries(factsIn(fields) ?? {});
    const isCached = fields['_ansible_facts_cacheable'] === true;
    for (const [name, value] of named) {
      const made = facts?.get(name);
      const read = store === 'included' ? (included?.get(name) ?? includedValue(context, value, fields)) : factValue(made?.value, value);
      const fact = store === 'included' && context.config.hashBehaviour === 'merge' ? merged(owner.included.get(name), read) : read;
      owner.set(store, name, fact, made?.tainted);
      if (isCached) owner.set('facts', name, fact);
    }
    if (store !== 'facts') context.warnOfReserved(named.map(([name]) => name));
    if (named.length > 0 && (isCached || store === 'facts')) owner.keepFacts();
  }
  if (task.register === undefined) return;
  context.warnOfReserved([task.register]);
  host.set('known', task.register, fromPlain(registered(result)), !isTrusted(level, result));
};

/**
 * Whether a result comes only from the playbook and its files, so that its strings may be templates (Ansible's _ACTION_WITH_CLEAN_FACTS).
 */
const isTrusted = (level: Action['facts'], { fields, facts, items = [] }: Result): boolean => {
  if (fields['failed'] === true || (level !== 'set_fact' && level !== 'include_vars')) return false;
  return [facts, ...items.map(item => item.facts)].every(made => [...(made?.values() ?? [])].every(({ tainted }) => !tainted));
};

/** Encrypted values are decrypted when they are used. */
const includedValue = ({ vault }: RunContext, value: Plain, { ansible_included_var_files: files }: Fields): Value =>
  withVaulted(fromPlain(value), ciphertext => vault.decrypt(ciphertext, String(files)).toString());

/** The templated value, unless the module has converted it (`yes` to true). */
const factValue = (templated: Value | undefined, plain: Plain): Value =>
  templated === undefined || typeof toPlain(templated) !== typeof plain ? fromPlain(plain) : templated;
