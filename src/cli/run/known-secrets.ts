import type { RunOptions } from '../../engine/settings.ts';
import { KplayError } from '../../model/errors.ts';
import type { Plain } from '../../model/module.ts';
import { namesSecret, type Secrets } from '../../model/secrets.ts';
import { toPlain } from '../../value/plain.ts';
import type { Value } from '../../value/value.ts';
import { withCiphertext } from '../../value/vaulted.ts';
import type { Vault } from '../../vault/vault.ts';
import { parseYaml } from '../../yaml/parse.ts';

/** Its passwords, and all that it decrypts, before and from now on. */
export const withVault = (secrets: Secrets, vault: Vault): Secrets => {
  for (const { label, password } of vault.secrets) secrets.add(`vault password ${label}`, Buffer.from(password).toString(), 'given');
  vault.watch(({ digest, text, where }) => {
    // By the ciphertext, so that a name stands for the same secret whenever it is known at all.
    const name = `vault ${digest.slice(0, 8)}`;
    secrets.add(name, text, 'given');
    if (typeof where === 'string') secrets.add(name, valuesIn(text, where), 'given');
  });
  return secrets;
};

/** Those of a file of variables; of any other file, what stands behind `=` or `:` in its lines. */
const valuesIn = (text: string, file: string): Plain => {
  try {
    const { value } = parseYaml(text, file);
    if (typeof value === 'object') return plainOf(value);
  } catch (error) {
    if (!(error instanceof KplayError)) throw error;
  }
  return Object.fromEntries([...text.matchAll(/[=:][ \t]*["']?(.*?)["']?$/gm)].map(([, value = ''], index) => [`value ${index}`, value]));
};
const plainOf = (value: Value): Plain => toPlain(withCiphertext(value));

/** Passwords, answers to prompts, and the variables of `-e`: all of those unless they are in files. */
export const addGivenSecrets = (secrets: Secrets, { connection, answers, extraVars }: RunOptions, isInFiles: boolean): void => {
  secrets.add('password', connection.password ?? null, 'given');
  secrets.add('become password', connection.becomePassword ?? null, 'given');
  for (const [prompt, answer] of answers ?? []) secrets.add(`prompt ${prompt.name}`, plainOf(answer), prompt.private ? 'given' : 'met');
  for (const [name, value] of extraVars)
    if (namesSecret(name) || !isInFiles) secrets.add(`-e ${name}`, plainOf(value), namesSecret(name) ? 'given' : 'met');
    else secrets.addLikely(`-e ${name}`, plainOf(value));
};
