import type { RunProject } from '../../engine/options.ts';
import { KplayError } from '../../model/errors.ts';
import { isFields } from '../../model/json.ts';
import type { Plain } from '../../model/module.ts';
import { namesSecret, Secrets } from '../../model/secrets.ts';
import { mayNameSecret, namedValuesIn } from '../../model/secrets/patterns.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import type { Value } from '../../ansible/value/value.ts';
import { withCiphertext } from '../../ansible/value/vaulted.ts';
import type { Vault } from '../../ansible/vault/vault.ts';
import { parseYaml } from '../../ansible/yaml/parse.ts';

interface Sources {
  readonly vault: Vault;
  readonly password?: string;
  readonly becomePassword?: string;
  readonly extraVars: readonly string[];
}

/** A command's registry of secrets, with those that are known before any file is parsed. */
export const openSecrets = ({ vault, password, becomePassword, extraVars }: Sources): Secrets => {
  const secrets = withVault(new Secrets(), vault);
  secrets.add('password', password ?? null, 'given');
  secrets.add('become password', becomePassword ?? null, 'given');
  // A syntax error in `-e` may quote the value.
  secrets.add('command line', extraVars.flatMap(namedValuesIn), 'guessed');
  return secrets;
};

/** Registers the vault's passwords and everything it has decrypted or will decrypt. */
const withVault = (secrets: Secrets, vault: Vault): Secrets => {
  for (const { label, password } of vault.secrets) secrets.add(`vault password ${label}`, Buffer.from(password).toString(), 'given');
  vault.watch(({ digest, text, where }) => {
    // Named by ciphertext, so that a name means the same secret in every run.
    const name = `vault ${digest.slice(0, 8)}`;
    secrets.add(name, text, 'given');
    if (typeof where === 'string') secrets.add(name, valuesIn(text, where), 'given');
  });
  return secrets;
};

/** The values in a variables file. For any other file, the text after `=` or `:` on each line. */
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

/** Any value typed after `-e` may be a secret. In files, only values that look like secrets are registered. */
export const addExtraVars = (secrets: Secrets, extraVars: RunProject['extraVars'], isInFiles: boolean): void => {
  for (const [name, value] of extraVars) {
    const plain = plainOf(value);
    if (namesSecret(name) || !isInFiles) secrets.add(`-e ${name}`, plain, namesSecret(name) ? 'given' : 'possible');
    secrets.addLikely(`-e ${name}`, plain, 'met');
    secrets.add(`-e ${name} value`, underSecretNames({ [name]: plain }), 'guessed');
  }
};
const underSecretNames = (value: Plain): readonly Plain[] => {
  if (Array.isArray(value)) return value.flatMap(underSecretNames);
  return isFields(value) ? Object.entries(value).flatMap(([key, item]) => (mayNameSecret(key) ? [item] : underSecretNames(item))) : [];
};

export const addAnswers = (secrets: Secrets, answers: NonNullable<RunProject['answers']>): void => {
  for (const [prompt, answer] of answers) secrets.add(`prompt ${prompt.name}`, plainOf(answer), prompt.private ? 'given' : 'possible');
};
