import { Composer, LineCounter } from 'yaml';
import type { Document } from 'yaml';
import { limitError } from '../../model/limits/limits.ts';
import { KplayError } from '../../model/errors.ts';
import type { Diagnostic } from '../../model/errors.ts';
import { codePoint } from '../../model/text/invisible.ts';
import { Vault } from '../vault/vault.ts';
import { NodeBuilder } from './node-builder.ts';
import type { Locate, YamlNode } from './node.ts';
import { syntaxError } from './syntax-error.ts';
import { tokens } from './tokens.ts';

/** Everything is read as text; types are PyYAML's business, and PyYAML's are in scalar.ts. */
const TEXT_ONLY = {
  version: '1.1',
  schema: 'failsafe',
  merge: false,
  resolveKnownTags: false,
  uniqueKeys: false,
  prettyErrors: false,
  logLevel: 'error',
} as const;

// YAML's printable characters (spec 1.1, 5.1); libyaml refuses all others.
const UNPRINTABLE = /[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u;

// Each ends a line in YAML 1.1; a file that was pasted together has several kinds. One for one, so that places stay.
const LINE_ENDS = /\r(?!\n)|\x85/g;

const isJson = (text: string): boolean => {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
};

interface Reading {
  readonly documents: readonly Document.Parsed[];
  readonly json: boolean;
  readonly locate: Locate;
}
const read = (source: string, file: string): Reading => {
  const json = isJson(source);
  const text = json ? source : source.replaceAll(LINE_ENDS, '\n');
  const lines = new LineCounter();
  const locate: Locate = offset => {
    const { line, col } = lines.linePos(offset);
    return { file, line: Math.max(line, 1), col: Math.max(col, 1) };
  };
  const tooDeep = (offset: number): Error => limitError('E_YAML', 'dataDepth', 'the nesting of the document', { at: locate(offset) });
  const documents = [...new Composer(TEXT_ONLY).compose(tokens(text, lines.addNewLine, tooDeep))] as Document.Parsed[];
  const unprintable = json ? null : UNPRINTABLE.exec(text);
  if (unprintable)
    throw new KplayError('E_YAML', `the character ${codePoint(unprintable[0])} is not allowed`, {
      at: locate(unprintable.index),
      hint: 'delete the character',
    });
  for (const [error] of documents.map(document => document.errors)) if (error && !json) throw syntaxError(text, locate, error);
  return { documents, json, locate };
};

type Warn = (warning: Diagnostic) => void;
export interface YamlOptions {
  /** Told of duplicate keys. */
  readonly warn?: Warn;
  /** Decrypts `!vault` values when they are used; without it there are no passwords. */
  readonly vault?: Vault;
}
const quietly: Warn = () => {};

/**
 * One YAML document as Ansible reads it: YAML 1.1 by PyYAML's SafeLoader, or JSON when the whole text is JSON. An empty text is null.
 * Throws E_YAML with the place and, where the slip is a classic, a hint.
 */
export const parseYaml = (text: string, file: string, { warn = quietly, vault = new Vault() }: YamlOptions = {}): YamlNode => {
  const { documents, json, locate } = read(text, file);
  const [first, second] = documents;
  if (second) throw new KplayError('E_YAML', 'expected one YAML document, but a second one starts here', { at: locate(second.range[0]) });
  return new NodeBuilder({ locate, json, warn, vault }).node(first?.contents, 0);
};

/** The same for a text of any number of documents. */
export const parseYamlAll = (text: string, file: string): YamlNode[] => {
  const { documents, json, locate } = read(text, file);
  return documents.map(document =>
    new NodeBuilder({ locate, json, warn: quietly, vault: new Vault() }).node(document.contents, document.range[0]),
  );
};
