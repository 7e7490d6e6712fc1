import { linesWithEnds } from '../../ansible/value/text/lines.ts';

/** Types of keys that sshd(8) takes in an authorized_keys file, and those of signatures that stand in their place. */
const TYPES: ReadonlySet<string> = new Set(
  ['ssh-rsa', 'ssh-dss', 'ssh-ed25519', 'rsa-sha2-256', 'rsa-sha2-512']
    .concat(['256', '384', '521'].map(bits => `ecdsa-sha2-nistp${bits}`))
    .flatMap(type => [type, `${type}-cert-v01@openssh.com`])
    .concat(
      ['sk-ssh-ed25519', 'sk-ecdsa-sha2-nistp256', 'ssh-xmss'].flatMap(type => [`${type}@openssh.com`, `${type}-cert-v01@openssh.com`]),
    )
    .concat('webauthn-sk-ecdsa-sha2-nistp256@openssh.com'),
);

export interface Key {
  readonly type: string;
  readonly key: string;
  readonly options: readonly (readonly [name: string, value?: string])[];
  readonly comment: string;
}

/** Split at commas outside quotes. */
export const optionsOf = (text: string): Key['options'] =>
  (text.match(/(?:[^,"']|"[^"]*"|'[^']*')+/g) ?? []).map(option => {
    const at = option.indexOf('=');
    return at < 0 ? [option] : [option.slice(0, at), option.slice(at + 1)];
  });

/** A line that holds a key; undefined for comments and whatever else is there. */
export const keyIn = (line: string): Key | undefined => {
  const words = line
    .replaceAll('\\#', '#')
    .split(/[ \t\r\n]+/)
    .filter(Boolean);
  const at = words.findIndex(word => TYPES.has(word));
  const [type, key, ...comment] = at < 0 || words[0] === '#' ? [] : words.slice(at);
  if (type === undefined || key === undefined) return undefined;
  return { type, key, options: optionsOf(words.slice(0, at).join(' ')), comment: comment.join(' ') };
};

const written = ({ type, key, options, comment }: Key): string => {
  const before = options.map(option => option.join('=')).join(',');
  return `${before === '' ? '' : `${before} `}${type} ${key} ${comment}\n`;
};

/** The order of different options does not matter. */
const isSame = (one: Key, other: Key): boolean => {
  const sorted = ({ options }: Key): string => JSON.stringify(options.toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)));
  return one.type === other.type && one.comment === other.comment && sorted(one) === sorted(other);
};

export interface KeyEdit {
  readonly keys: readonly Key[];
  readonly state: 'present' | 'absent';
  /** No other line stays. */
  readonly exclusive: boolean;
}

/**
 * The text of an authorized_keys file after an edit; the same text where nothing is to be done. Like Ansible, where it writes it puts all keys in one form and
 * each line only once, and a key that has changed comes last.
 */
export const editKeys = (before: string, { keys, state, exclusive }: KeyEdit): string => {
  const lines = new Map<string, { readonly key?: Key; readonly text: string; readonly rank: number }>();
  for (const [rank, text] of linesWithEnds(before).entries()) {
    const key = keyIn(text);
    lines.set(key?.key ?? text, { ...(key && { key }), text, rank });
  }
  const next = lines.size;
  let isChanged = false;
  for (const [i, key] of keys.entries()) {
    const old = lines.get(key.key)?.key;
    if (state === 'absent' ? old === undefined : old !== undefined && isSame(old, key)) continue;
    isChanged = true;
    lines.delete(key.key);
    if (state === 'present') lines.set(key.key, { key, text: '', rank: next + i });
  }
  if (exclusive && state === 'present') {
    const wanted = new Set(keys.map(({ key }) => key));
    for (const name of lines.keys()) if (!wanted.has(name)) isChanged = lines.delete(name);
  }
  if (!isChanged) return before;
  const sorted = [...lines.values()].toSorted((a, b) => a.rank - b.rank);
  return sorted.map(({ key, text }) => (key ? written(key) : text.endsWith('\n') ? text : `${text}\n`)).join('');
};
