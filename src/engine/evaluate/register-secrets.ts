import type { Task } from '../../ansible/playbook/types.ts';
import { Bytes, VerbatimText } from '../../ansible/value/kinds.ts';
import type { Value } from '../../ansible/value/value.ts';
import { VaultedText } from '../../ansible/value/vaulted.ts';
import type { Vars } from '../../ansible/vars/layered.ts';
import type { Fields, Plain } from '../../model/module.ts';
import type { Secrets } from '../../model/secrets.ts';
import { namedValuesIn } from '../../model/secrets/patterns.ts';
import { factsIn } from '../result/result.ts';

/** Fields that describe the action instead of its output. */
const DESCRIPTIVE = /^(?:cmd|invocation|msg|path|dest|src|source|state|owner|group|mode|encoding|start|end|delta|stat|\w+_lines)$/;

/**
 * Registers the secrets in a result, as later tasks may pass them on. Under no_log, everything that a playbook can read from it is secret.
 */
export const registerResultSecrets = (secrets: Secrets, host: string, task: Task, fields: Fields, isHidden: boolean): void => {
  if (!isHidden) return secrets.addLikely(host, fields);
  secrets.add(`no_log of ${host}`, factsIn(fields) ?? null, 'met');
  if (task.register === undefined) return;
  const name = `no_log of ${host} ${task.register}`;
  const { content, encoding, stdout, msg } = fields;
  secrets.add(name, Object.fromEntries(Object.entries(fields).filter(([key]) => !DESCRIPTIVE.test(key))), 'met');
  if (task.action.endsWith('debug')) secrets.add(`${name} msg`, msg ?? null, 'met');
  const text = encoding === 'base64' ? Buffer.from(String(content), 'base64').toString() : (stdout ?? content);
  if (typeof text !== 'string') return;
  if (encoding === 'base64') secrets.add(name, text, 'met');
  // Playbooks extract such values with from_json or regex_search.
  secrets.add(`${name} value`, namedValuesIn(text), 'met');
  secrets.addLikely(`${name} text`, text);
};

/** Under no_log the whole item is secret; otherwise only what looks like a secret. */
export const registerItemSecrets = (secrets: Secrets, host: string, task: Task, item: Value, isHidden: boolean): void => {
  const [name, plain] = [`item of ${host} ${placeOf(task)}`, newTextsIn(secrets, item, false)];
  if (isHidden) secrets.add(name, plain, 'guessed');
  secrets.addLikely(name, plain, 'met');
};

/** Scans variables as written. Templated ones are scanned when they are read. */
export const registerDefinedSecrets = (secrets: Secrets, host: string, vars: Vars): void =>
  secrets.addLikely(`variable of ${host}`, newTextsIn(secrets, vars as Value, true), 'met');

/** `reader`: a host and a task, so that a resumed run gives the same name to the same secret. */
export const registerVariableSecrets = (secrets: Secrets, reader: string, name: string, value: Value): void =>
  secrets.addLikely(`variable of ${reader}`, { [name]: newTextsIn(secrets, value, false) }, 'met');

export const placeOf = ({ at }: Task): string => `${at.file.slice(at.file.lastIndexOf('/') + 1)}:${at.line}`;

/** The texts and numbers of a value that are not registered yet. Nothing is decrypted or evaluated for it. */
const newTextsIn = (secrets: Secrets, value: Value, skipsTemplates: boolean): Plain => {
  if (Array.isArray(value)) return Array.from(value, item => newTextsIn(secrets, item, skipsTemplates));
  if (value instanceof Map) {
    // Bypasses the map's own iterator, which throws for the partly unknown maps of a plan.
    const entries: Iterable<[Value, Value]> = Map.prototype.entries.call(value);
    return Object.fromEntries(Array.from(entries, ([key, item]) => [String(key), newTextsIn(secrets, item, skipsTemplates)]));
  }
  const isText = value instanceof VerbatimText && !(value instanceof VaultedText || value instanceof Bytes);
  if (!isText && !['string', 'number', 'bigint'].includes(typeof value)) return null;
  const text = String(value);
  return (skipsTemplates && typeof value === 'string' && /\{[{%]/.test(text)) || secrets.knows(text) ? null : text;
};
