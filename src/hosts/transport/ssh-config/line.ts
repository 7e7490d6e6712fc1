import { type ErrorFacts, KplayError } from '../../../model/errors.ts';

/** The position of a line in a file, for messages. Settings of a command line have none. */
export interface LinePosition {
  readonly file: string;
  readonly line: number;
}

/** One setting of ssh_config(5): its keyword in lower case and the words after it. A command is a single word, as it is written. */
export interface ConfigLine {
  readonly keyword: string;
  readonly words: readonly string[];
  readonly at?: LinePosition;
}

/** The settings of one host: the words of each keyword. Keywords are in lower case. */
export type HostConfig = ReadonlyMap<string, readonly string[]>;

/** Keywords whose value is the rest of the line. */
const REST_OF_LINE = new Set(['proxycommand', 'proxyjump', 'knownhostscommand', 'localcommand', 'remotecommand']);
/** Keywords that take one word. ssh refuses a second one. */
const SINGLE_VALUE = new Set(
  'addressfamily bindaddress bindinterface hostkeyalias hostname identityagent identityfile port tag user'.split(' '),
);
/** Older names of keywords, which ssh still accepts. */
const ALIASES: Readonly<Record<string, string>> = {
  challengeresponseauthentication: 'kbdinteractiveauthentication',
  dsaauthentication: 'pubkeyauthentication',
  hostbasedkeytypes: 'hostbasedacceptedalgorithms',
  identityfile2: 'identityfile',
  keepalive: 'tcpkeepalive',
  protocolkeepalives: 'serveraliveinterval',
  pubkeyacceptedkeytypes: 'pubkeyacceptedalgorithms',
  setuptimeout: 'connecttimeout',
  skeyauthentication: 'kbdinteractiveauthentication',
  smartcarddevice: 'pkcs11provider',
  tisauthentication: 'kbdinteractiveauthentication',
};

/** Reads `Keyword value`, `Keyword=value` and `Keyword = "value"`; undefined for an empty line or a comment. */
export const parseLine = (text: string, at?: LinePosition): ConfigLine | undefined => {
  const [, quoted, bare = '', rest = ''] = /^\s*(?:"([^"]*)"|([^\s"=]*))(?:\s*=\s*|\s*)(.*?)\s*$/s.exec(text) ?? [];
  const written = (quoted ?? bare).toLowerCase();
  if (written === '' || written.startsWith('#')) return undefined;
  const keyword = ALIASES[written] ?? written;
  const words = REST_OF_LINE.has(keyword) ? [rest.replace(/^[\s=]+/, '')] : splitWords(rest, at);
  if ((words[0] ?? '') === '') throw configError(`${keyword} requires a value`, at);
  if (words.length > 1 && SINGLE_VALUE.has(keyword))
    throw configError(`${keyword} takes one value, not '${rest}'`, at, { hint: 'Quote a value that contains spaces.' });
  if (keyword === 'port' && !isPort(words[0]!)) throw configError(`invalid port: ${words[0]}`, at);
  return { keyword, words, ...(at && { at }) };
};

/** `none` turns a setting off, also for the files that are read later. */
export const isNone = (words: readonly string[]): boolean => words[0]?.toLowerCase() === 'none';
export const isOn = (config: HostConfig, keyword: string): boolean => /^(yes|true)$/i.test(config.get(keyword)?.[0] ?? '');
export const isOff = (config: HostConfig, keyword: string): boolean => /^(no|false)$/i.test(config.get(keyword)?.[0] ?? '');

export const isPort = (text: string): boolean => /^\d+$/.test(text) && Number(text) > 0 && Number(text) < 65_536;

/** Splits a line up to its comment into words. They may have quotes of both kinds, and `\` before a quote, a blank or another `\`. */
const splitWords = (text: string, at: LinePosition | undefined): readonly string[] => {
  const words: string[] = [];
  let word: string | undefined;
  let quote = '';
  for (let i = 0; i < text.length; i += 1) {
    const char = text.charAt(i);
    const next = text.charAt(i + 1);
    if (char === '\\' && next !== '' && (`"'\\`.includes(next) || (quote === '' && next === ' '))) {
      word = (word ?? '') + next;
      i += 1;
    } else if (quote === '' && /\s/.test(char)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else if (char === '#' && quote === '' && word === undefined) {
      break;
    } else if (quote === '' ? char === '"' || char === "'" : char === quote) {
      quote = quote === '' ? char : '';
      word ??= '';
    } else {
      word = (word ?? '') + char;
    }
  }
  if (quote !== '') throw configError(`a quote is not closed: ${text}`, at);
  return word === undefined ? words : [...words, word];
};

/** An error in the settings, which ssh would refuse too. */
export const configError = (message: string, at: LinePosition | undefined, facts: ErrorFacts = {}): KplayError =>
  new KplayError('E_ROUTE', `${at ? `${at.file} line ${at.line}` : "ssh's settings"}: ${message}.`, facts);
