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

/** The fact that marks a host as gathered, for `gathering: smart`. */
export const GATHERED = '_ansible_facts_gathered';
export const withGatheredFact = (result: Result): Result => {
  const facts = factsIn(result.fields);
  return facts ? { ...result, fields: { ...result.fields, ansible_facts: { ...facts, [GATHERED]: true } } } : result;
};

/** Stores something among a host's variables. */
export type Storer = (host: HostState) => void;

/** Stores a task's facts and its registered result. The values are converted once, and all hosts of a `run_once` task share them. */
export const resultStorer = (context: RunContext, task: Task, result: Result): Storer => {
  const definition = moduleOf(task, context.project.catalog);
  const level = definition?.kind === 'action' ? definition.facts : undefined;
  // A task that failed sets no facts, not even those of the items that succeeded.
  const succeeded = level === 'none' || isFailed(result) || isUnreachable(result) ? [] : [result, ...(result.items ?? [])];
  const storers = succeeded.map(one => factStorer(context, level, one));
  const { register } = task;
  if (register !== undefined) {
    context.warnOfReserved([register]);
    const [value, tainted] = [fromPlain(registered(result)), !isTrusted(level, result)];
    storers.push(host => host.set('known', register, value, tainted));
  }
  return host => storers.forEach(store => store(host));
};

const factStorer = (context: RunContext, level: Action['facts'], { fields, facts, included, keywordValues }: Result): Storer => {
  const store = level === 'set_fact' ? 'known' : level === 'include_vars' ? 'included' : 'facts';
  const isCached = fields['_ansible_facts_cacheable'] === true;
  const named = Object.entries(factsIn(fields) ?? {}).map(([name, plain]) => {
    const made = facts?.get(name);
    const value = store === 'included' ? (included?.get(name) ?? includedValue(context, plain, fields)) : factValue(made?.value, plain);
    return { name, value, tainted: made?.tainted };
  });
  if (store !== 'facts') context.warnOfReserved(named.map(({ name }) => name));
  return host => {
    const owner = keywordValues?.delegateFacts && keywordValues.delegate !== undefined ? context.hosts(keywordValues.delegate) : host;
    for (const { name, value, tainted } of named) {
      const fact = store === 'included' && context.config.hashBehaviour === 'merge' ? merged(owner.included.get(name), value) : value;
      owner.set(store, name, fact, tainted);
      if (isCached) owner.set('facts', name, fact);
    }
    if (named.length > 0 && (isCached || store === 'facts')) owner.keepFacts();
  };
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
