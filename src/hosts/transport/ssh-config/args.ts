import type { KplayError } from '../../../model/errors.ts';
import type { Address } from '../../../model/session.ts';
import { type ConfigLine, configError, isPort, parseLine } from './line.ts';

/** The arguments of an ssh command line, as settings in their order, and the file that `-F` names. */
export interface ParsedSshArgs {
  readonly lines: readonly ConfigLine[];
  readonly file?: string;
}

/** One option of ssh's command line. */
export interface SshOption {
  readonly letter: string;
  readonly value?: string;
}

type Settings = Readonly<Record<string, Readonly<Record<string, string | true>>>>;

/** Options as settings, of which the first value counts. `true` stands for the option's value. */
const SETTINGS: Settings = {
  D: { dynamicforward: true },
  i: { identityfile: true },
  J: { proxyjump: true },
  L: { localforward: true },
  l: { user: true },
  P: { tag: true },
  p: { port: true },
  R: { remoteforward: true },
};

/** Options that override `-o` and earlier options. */
const OVERRIDES: Settings = {
  4: { addressfamily: 'inet' },
  6: { addressfamily: 'inet6' },
  A: { forwardagent: 'yes' },
  a: { forwardagent: 'no' },
  B: { bindinterface: true },
  b: { bindaddress: true },
  c: { ciphers: true },
  I: { pkcs11provider: true },
  K: { gssapiauthentication: 'yes', gssapidelegatecredentials: 'yes' },
  k: { gssapidelegatecredentials: 'no' },
  m: { macs: true },
  S: { controlpath: true },
  w: { tunnel: 'yes' },
  X: { forwardx11: 'yes' },
  x: { forwardx11: 'no' },
  Y: { forwardx11: 'yes' },
};

/** The options with which ssh still starts a shell on the host, as kplay needs it. */
const OPTIONS = /^-([46AaCfgKkMnqTtvXxYy]*)(?:([BbcDEeFIiJLlmoPpRSw])(.*))?$/s;

/** Splits the words of ssh's command line, without the host, into options. */
export const splitOptions = (words: readonly string[] = []): readonly SshOption[] => {
  const options: SshOption[] = [];
  const left = [...words];
  for (let word = left.shift(); word !== undefined; word = left.shift()) {
    const [, flags = '', letter, attached] = OPTIONS.exec(word) ?? [];
    if (flags === '' && letter === undefined) throw unexpectedWord(word);
    options.push(...[...flags].map(flag => ({ letter: flag })));
    if (letter === undefined) continue;
    const value = attached || left.shift();
    if (value === undefined) throw configError(`the ssh option -${letter} requires a value`, undefined);
    options.push({ letter, value });
  }
  return options;
};

/** `earlier` holds the settings of the options before these. */
const settingsOf = (options: readonly SshOption[], earlier: readonly ConfigLine[] = []): readonly ConfigLine[] => {
  const lines: ConfigLine[] = [];
  for (const { letter, value = '' } of options) {
    if (letter === 'J' && [...earlier, ...lines].some(({ keyword }) => /^proxy(jump|command)$/.test(keyword)))
      throw configError(`-J ${value} conflicts with an earlier ProxyJump or ProxyCommand`, undefined, {
        hint: 'Separate several jump hosts with commas: -J first,second.',
      });
    if (letter === 'p' && !isPort(value)) throw configError(`invalid port: ${value}`, undefined);
    lines.push(...(letter === 'o' ? parseOptionO(value) : linesOf(SETTINGS, { letter, value })));
  }
  return lines;
};

/** Orders settings as Ansible's command line does: `ssh_args`, then the address itself, then `ssh_common_args` and `ssh_extra_args`. */
export const parseSshArgs = ({
  host: destination = '',
  port,
  user,
  timeoutMs,
  sshArgs,
}: Partial<Address>): ParsedSshArgs & { readonly host: string } => {
  const [, userOfHost, host = ''] = /^(?:(.+)@)?(.*)$/s.exec(destination) ?? [];
  const [first, last] = [splitOptions(sshArgs?.before), splitOptions(sshArgs?.after)];
  const lastFirst = [...first, ...last].toReversed();
  const before = settingsOf(first);
  const ofAddress = Object.entries({ port, user, connecttimeout: timeoutMs && timeoutMs / 1000 });
  const lines = ofAddress.flatMap(([keyword, value]) => (value === undefined ? [] : [{ keyword, words: [String(value)] }]));
  if (port !== undefined && !isPort(String(port))) throw configError(`invalid port: ${port}`, undefined);
  const file = lastFirst.find(({ letter }) => letter === 'F')?.value;
  return {
    host,
    lines: [
      ...lastFirst.flatMap(option => linesOf(OVERRIDES, option)),
      ...before,
      ...lines,
      ...settingsOf(last, before),
      ...(userOfHost === undefined ? [] : [{ keyword: 'user', words: [userOfHost] }]),
    ],
    ...(file !== undefined && { file }),
  };
};

const linesOf = (settings: Settings, { letter, value = '' }: SshOption): readonly ConfigLine[] =>
  Object.entries(settings[letter] ?? {}).map(([keyword, word]) => ({ keyword, words: [word === true ? value : word] }));

const parseOptionO = (text: string): readonly ConfigLine[] => {
  const line = parseLine(text);
  if (line && ['host', 'match', 'include'].includes(line.keyword)) throw configError(`invalid value for -o: '${text}'`, undefined);
  return line ? [line] : [];
};

const unexpectedWord = (word: string): KplayError =>
  configError(`unexpected ssh argument '${word}'`, undefined, {
    hint: 'Quote a value that contains spaces: -o ProxyCommand="ssh -W %h:%p gateway".',
  });
