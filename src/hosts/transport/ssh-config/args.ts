import type { KplayError } from '../../../model/errors.ts';
import type { Address } from '../../../model/session.ts';
import { type ConfigLine, configError, isPort, parseLine } from './line.ts';

/** The arguments of an ssh command line, as settings in their order, and the file that `-F` names. */
export interface ParsedSshArgs {
  readonly lines: readonly ConfigLine[];
  readonly file?: string;
}

/** The options that decide where a connection leads, as settings. `true` stands for the option's value. */
const SETTINGS: Readonly<Record<string, readonly [keyword: string, value: string | true]>> = {
  4: ['addressfamily', 'inet'],
  6: ['addressfamily', 'inet6'],
  b: ['bindaddress', true],
  B: ['bindinterface', true],
  i: ['identityfile', true],
  J: ['proxyjump', true],
  l: ['user', true],
  P: ['tag', true],
  p: ['port', true],
};

/** The options with which ssh still starts a shell on the host, as kplay needs it. */
const OPTIONS = /^-([46AaCfgKkMnqTtvXxYy]*)(?:([BbcDEeFIiJLlmoPpRSw])(.*))?$/s;

/** Reads the words of ssh's command line, without the host. `earlier` holds the settings of the words before them. */
const parseWords = (words: readonly string[], earlier: readonly ConfigLine[] = []): ParsedSshArgs => {
  const lines: ConfigLine[] = [];
  let file: string | undefined;
  const left = [...words];
  for (let word = left.shift(); word !== undefined; word = left.shift()) {
    const [, flags = '', letter, attached] = OPTIONS.exec(word) ?? [];
    if (flags === '' && letter === undefined) throw unexpectedWord(word);
    lines.push(...[...flags].flatMap(flag => optionSetting(flag, '')));
    if (letter === undefined) continue;
    const value = attached || left.shift();
    if (value === undefined) throw configError(`the ssh option -${letter} requires a value`, undefined);
    if (letter === 'J' && [...earlier, ...lines].some(({ keyword }) => /^proxy(jump|command)$/.test(keyword)))
      throw configError(`-J ${value} conflicts with an earlier ProxyJump or ProxyCommand`, undefined, {
        hint: 'Separate several jump hosts with commas: -J first,second.',
      });
    if (letter === 'F') file = value;
    else if (letter === 'p' && !isPort(value)) throw configError(`invalid port: ${value}`, undefined);
    else lines.push(...(letter === 'o' ? parseOptionO(value) : optionSetting(letter, value)));
  }
  return { lines, ...(file !== undefined && { file }) };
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
  const before = parseWords(sshArgs?.before ?? []);
  const after = parseWords(sshArgs?.after ?? [], before.lines);
  const ofAddress = Object.entries({ port, user, connecttimeout: timeoutMs && timeoutMs / 1000 });
  const lines = ofAddress.flatMap(([keyword, value]) => (value === undefined ? [] : [{ keyword, words: [String(value)] }]));
  if (port !== undefined && !isPort(String(port))) throw configError(`invalid port: ${port}`, undefined);
  const file = after.file ?? before.file;
  return {
    host,
    lines: [...before.lines, ...lines, ...after.lines, ...(userOfHost === undefined ? [] : optionSetting('l', userOfHost))],
    ...(file !== undefined && { file }),
  };
};

const optionSetting = (letter: string, given: string): readonly ConfigLine[] => {
  const [keyword, value] = SETTINGS[letter] ?? [];
  return keyword === undefined ? [] : [{ keyword, words: [value === true ? given : String(value)] }];
};

const parseOptionO = (text: string): readonly ConfigLine[] => {
  const line = parseLine(text);
  if (line && ['host', 'match', 'include'].includes(line.keyword)) throw configError(`invalid value for -o: '${text}'`, undefined);
  return line ? [line] : [];
};

const unexpectedWord = (word: string): KplayError =>
  configError(`unexpected ssh argument '${word}'`, undefined, {
    hint: 'Quote a value that contains spaces: -o ProxyCommand="ssh -W %h:%p gateway".',
  });
