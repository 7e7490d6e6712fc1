import { KplayError } from '../../../model/errors.ts';
import type { ProbeKind } from '../../../model/probe.ts';
import { raw, sh } from '../../shell/sh.ts';
import { shellPath } from '../../shell/path.ts';

/** Prints what `keyIdsIn` reads. apt-key(8) would make a keyring that is not there. */
export const listKeysScript = (keyring: string): string =>
  keyring === ''
    ? 'LC_ALL=C apt-key adv --list-public-keys --keyid-format=long 2>/dev/null'
    : sh`[ ! -e ${shellPath(keyring)} ] || LC_ALL=C apt-key --keyring ${shellPath(keyring)} adv --list-public-keys --keyid-format=long 2>/dev/null`;

/** Long ids of keys and subkeys that have not expired. */
export const keyIdsIn = (text: string): readonly string[] =>
  text.split('\n').flatMap(line => (line.includes('expired') ? [] : (/^(?:pub|sub)\S*\s+[^\s/]+\/(\S+)/.exec(line)?.[1] ?? [])));

/** Ids of the keys that apt trusts; the subject is a keyring, or empty for all. */
export const aptKeys: ProbeKind<readonly string[]> = {
  name: 'apt keys',
  looksAt: 'host',
  script: subjects => sh`for tool in apt-key gpg; do command -v $tool >/dev/null 2>&1 || { printf 'no %s' $tool; exit 0; }; done
${raw(subjects.map(subject => `${listKeysScript(subject)}\nprintf '%s\\0' "$?"`).join('\n'))}`,
  parse(stdout, subjects) {
    const text = stdout.toString();
    const [, missing] = /^no (\S+)$/.exec(text) ?? [];
    const parts = text.split('\0');
    return subjects.map((_, i) => {
      if (missing !== undefined)
        return new KplayError('E_PROBE', `Failed to find required executable "${missing}"`, {
          hint: 'newer systems have no apt-key: use deb822_repository with `signed_by`, or install gnupg',
        });
      const told = parts[i] ?? '';
      return /(?:^|\n)0$/.test(told) ? keyIdsIn(told) : new KplayError('E_PROBE', 'Unable to list public keys', { detail: told });
    });
  },
};
