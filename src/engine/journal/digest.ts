import { hash } from 'node:crypto';
import type { Task } from '../../playbook/types.ts';
import { VerbatimText } from '../../value/kinds.ts';
import { VaultedText } from '../../value/vaulted.ts';
import { namesSecret, type Secrets } from '../../model/secrets.ts';

/** Tells values apart. Secrets are left out, as a guess could be tried against a digest. */
export const digest = (value: unknown, secrets: Secrets): string => {
  const visible = (key: string, item: unknown): unknown => {
    if (namesSecret(key)) return null;
    if (item instanceof VaultedText) return item.ciphertext;
    if (item instanceof Map) return Object.fromEntries(item);
    const isText = typeof item === 'string' || typeof item === 'bigint' || item instanceof VerbatimText;
    return isText ? secrets.mask(item instanceof VerbatimText ? item.text : String(item), 'given') : item;
  };
  return hash('sha256', JSON.stringify(value, visible), 'base64url').slice(0, 10);
};

/** What stays of a task when its arguments are changed, or lines are added above it. */
export const titleOf = ({ at, action, name }: Task): readonly unknown[] => [at.file, action, name?.value];

/** A task as it is written, as far as that can be no secret. */
export const writtenOf = (task: Task): readonly unknown[] => [
  ...titleOf(task),
  ...[...task.args].map(([name, { value }]) => (task.noLog ? name : { [name]: value })),
];
