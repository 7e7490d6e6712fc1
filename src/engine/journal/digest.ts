import { createHmac, hash } from 'node:crypto';
import type { Task } from '../../ansible/playbook/types.ts';
import { VerbatimText } from '../../ansible/value/kinds.ts';
import { VaultedText } from '../../ansible/value/vaulted.ts';
import { namesSecret, type Secrets } from '../../model/secrets.ts';

/** `filter` gets each key with its value, texts as strings. */
const jsonOf = (value: unknown, filter: (key: string, item: unknown, isText: boolean) => unknown): string =>
  JSON.stringify(value, (key, item: unknown) => {
    if (item instanceof VaultedText) return filter(key, item.ciphertext, false);
    if (item instanceof Map) return filter(key, Object.fromEntries(item), false);
    const isText = typeof item === 'string' || typeof item === 'bigint' || item instanceof VerbatimText;
    return filter(key, item instanceof VerbatimText ? item.text : isText ? String(item) : item, isText);
  });

/** A digest that omits secrets, because they could be brute-forced from it. */
export const digest = (value: unknown, secrets: Secrets): string => {
  const json = jsonOf(value, (key, item, isText) => (namesSecret(key) ? null : isText ? secrets.mask(String(item), 'given') : item));
  return hash('sha256', json, 'base64url').slice(0, 10);
};

/** A digest that includes secrets. It cannot be brute-forced without the key, which is not in the journal. */
export const keyedDigest = (value: unknown, key: string): string =>
  createHmac('sha256', key)
    .update(Buffer.isBuffer(value) ? value : jsonOf(value, (_key, item) => item))
    .digest('base64url')
    .slice(0, 12);

export const containsSecret = (value: unknown, secrets: Secrets): boolean => {
  let isFound = false;
  jsonOf(value, (key, item, isText) => {
    const text = isText || typeof item === 'number' ? String(item) : '';
    isFound ||= item !== undefined && (namesSecret(key) || secrets.mask(text) !== text);
    return isFound ? undefined : item;
  });
  return isFound;
};

/** The part of a task's identity that survives edits to its arguments or its line number. */
export const titleOf = ({ at, action, name }: Task): readonly unknown[] => [at.file, action, name?.value];

/** A task as written in the playbook, without values that may be secret. */
export const writtenOf = (task: Task): readonly unknown[] => [
  ...titleOf(task),
  ...[...task.args].map(([name, { value }]) => (task.noLog ? name : { [name]: value })),
];
