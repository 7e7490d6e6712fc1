type Escape = (text: string) => string;
/** The suffix that a journal adds to the secret's name, and the encoded text. */
export type Encoded = readonly [suffix: string, text: string];

const hex = (char: string, digits: number): string => char.codePointAt(0)!.toString(16).padStart(digits, '0');
/** `\xfc`, `\u20ac` or `\U0001f600`. */
const codePoint = (char: string, cased: Escape = digits => digits): string => {
  const code = char.codePointAt(0)!;
  return code < 0x100 ? `\\x${cased(hex(char, 2))}` : code < 0x10000 ? `\\u${cased(hex(char, 4))}` : `\\U${cased(hex(char, 8))}`;
};
const replacing =
  (pattern: RegExp, by: Readonly<Record<string, string>>, otherwise: Escape = char => char): Escape =>
  text =>
    text.replaceAll(pattern, char => by[char] ?? otherwise(char));

const BACKSLASHED = { '\\': '\\\\', '\n': '\\n', '\r': '\\r', '\t': '\\t' };
const YAML = {
  ...BACKSLASHED,
  ...Object.fromEntries([...'"\0\x07\b\v\f\x1b\x85\xa0\u2028\u2029'].map((char, at) => [char, `\\${'"0abvfeN_LP'[at]}`])),
};
const MARKUP = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };

const json: Escape = text => JSON.stringify(text).slice(1, -1);
const asciiJson: Escape = text => json(text).replaceAll(/[^ -~]/g, char => `\\u${hex(char, 4)}`);
const url: Escape = text => encodeURIComponent(text.toWellFormed());
const pythonUrl: Escape = text => url(text).replaceAll(/[!'()*]/g, char => `%${hex(char, 2).toUpperCase()}`);
const quoted: Escape = text => text.replaceAll("'", `'"'"'`);
const repr = replacing(/\\|(?! )[\p{C}\p{Z}]/gu, BACKSLASHED, codePoint);
const singleQuotedRepr: Escape = text => repr(text).replaceAll("'", "\\'");
const yamlCodePoint: Escape = char => codePoint(char, digits => digits.toUpperCase());

/** What filters, Python and shells make of a text. */
const ESCAPES: Readonly<Record<string, Escape>> = {
  json,
  url,
  quoted,
  'ascii json': asciiJson,
  repr,
  'quoted repr': singleQuotedRepr,
  sh: text => text.replaceAll("'", "'\\''"),
  yaml: replacing(/["\\\p{Cc}\u2028\u2029\ufeff\u{10000}-\u{10ffff}]/gu, YAML, yamlCodePoint),
  'ascii yaml': replacing(/["\\]|[^ -~]/gu, YAML, yamlCodePoint),
  'quoted yaml': text => text.replaceAll("'", "''"),
  'url part': pythonUrl,
  'url path': text => pythonUrl(text).replaceAll('%2F', '/'),
  'url form': text => pythonUrl(text).replaceAll('%20', '+'),
  html: replacing(/[&<>"']/g, { ...MARKUP, '"': '&#34;', "'": '&#39;' }),
  'python html': replacing(/[&<>"']/g, { ...MARKUP, '"': '&quot;', "'": '&#x27;' }),
  'html json': text => asciiJson(text).replaceAll(/[&<>']/g, char => `\\u${hex(char, 4)}`),
  xml: replacing(/[&<>"']/g, { ...MARKUP, '"': '&quot;', "'": '&apos;' }),
  'xml text': replacing(/[&<>]/g, MARKUP),
  regex: text => text.replaceAll(/[()[\]{}?*+\-|^$\\.&~# \t\n\r\v\f]/g, '\\$&'),
};
/** Those that commonly wrap another, as in `| to_json | quote`. */
const OUTER: Readonly<Record<string, Escape>> = { json, quoted, 'ascii json': asciiJson, 'quoted repr': singleQuotedRepr };

/** The encodings that a journal's digests leave out. Changing this list would make older journals unresumable. */
export const basicEncodings = (text: string, untrimmed: string): readonly Encoded[] => [
  [' base64', Buffer.from(untrimmed).toString('base64')],
  [' json', json(text)],
  [' url', url(text)],
  [' quoted', quoted(text)],
];

/** All encodings that differ from the text. `nested`: also one inside another. */
export const allEncodings = (text: string, nested: boolean): readonly Encoded[] => {
  const suffixes = new Map([[text, '']]);
  const add = (suffix: string, encoded: string): void => void (suffixes.has(encoded) || suffixes.set(encoded, suffix));
  if (/\W/.test(text)) for (const [name, escape] of Object.entries(ESCAPES)) add(` ${name}`, escape(text));
  if (nested && suffixes.size > 1)
    for (const [inner, suffix] of Array.from(suffixes))
      for (const [name, escape] of Object.entries(OUTER)) add(`${suffix} ${name}`, escape(inner));
  for (const inner of nested ? new Set([text, json(text), asciiJson(text)]) : [text])
    for (const offset of [0, 1, 2]) add(`${suffixes.get(inner)} base64+${offset}`, base64Within(inner, offset));
  return Array.from(suffixes, ([encoded, suffix]): Encoded => [suffix, encoded]).slice(1);
};

/** The characters that depend on the text alone when it starts `offset` bytes into a group of three. */
const base64Within = (text: string, offset: number): string => {
  const bytes = Buffer.from(' '.repeat(offset) + text);
  return bytes.toString('base64').slice(Math.ceil((offset * 4) / 3), Math.floor((bytes.length * 4) / 3));
};
