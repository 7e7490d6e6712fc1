import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Secrets } from '../../src/model/secrets.ts';
import { TextIndex } from '../../src/model/secrets/text-index.ts';

/** Few pieces, so that entries share their beginnings and texts hold them. */
const textOf = (maxLength: number) => fc.string({ unit: fc.constantFrom('aaaa', 'aaab', 'aaaa\u0161'), minLength: 1, maxLength });

test('the index finds what a plain search finds', () => {
  fc.assert(
    fc.property(fc.array(fc.tuple(textOf(3), fc.constantFrom(1, 2))), textOf(8), (entries, text) => {
      const index = new TextIndex();
      for (const [one, flags] of entries) index.add(one, flags).flags |= flags;
      const found = entries.flatMap(([one, flags]) => (flags === 1 && text.includes(one) ? [[text.indexOf(one), one] as const] : []));
      const match = index.find(text, 0, 1);
      expect(match && [match.start, match.entry?.text]).toEqual(found.toSorted((a, b) => a[0] - b[0] || b[1].length - a[1].length)[0]);
    }),
    { numRuns: 300 },
  );
});

const knowing = (...texts: readonly string[]): Secrets => {
  const secrets = new Secrets();
  secrets.add('S', texts, 'met');
  return secrets;
};

test.for([
  ['that overlap', ['abcdefgh', 'efghijkl'], '<abcdefghijkl>'],
  ['that YAML folds', ['correct horse battery'], '<correct horse\n    battery>'],
  ['that YAML folds between two spaces', ['correct  horse'], '<correct\n    \\ horse>'],
  ['with a backslash after a fold', ['correct \\ horse'], '<correct\n    \\ horse>'],
  ['that are wrapped', ['0123456789'], '<01234\n56789>'],
  ['that are truncated', [`${'0123456789'.repeat(30)}x`], `<${'0123456789'.repeat(28)}>`],
] as const)('secrets %s are redacted, and a resumed run does not guess them', ([, texts, text]) => {
  const secrets = knowing(...texts);
  expect([secrets.redact(text), secrets.unmasked(secrets.masked(text))]).toEqual(['<********>', undefined]);
});

test('megabytes of base64 overflow no stack', () => {
  const secrets = knowing('hush-hush');
  const content = Buffer.from(`${'x'.repeat(8_000_000)}hush-hush`).toString('base64');
  secrets.addLikely('h1', { content });
  expect(secrets.redact(content)).toBe('********');
});

test('each of many lines with the same beginning is a secret', () => {
  const lines = Array.from({ length: 30_000 }, (_, at) => `a_long_prefix_${at}.`);
  expect(new Set(lines.map(knowing(lines.join('\n')).redact))).toEqual(new Set(['********']));
});

test('names are those that released journals have', () => {
  const secrets = new Secrets();
  secrets.add('-e token', "it's é/1", 'given');
  for (const token of ['first', 'second']) secrets.addLikely('h1', { token });
  const masked = ['‹-e token›', '‹-e token url›', '‹-e token base64›', '‹-e token quoted›', '‹h1 token›', '‹h1 token 2›'];
  const texts = ["it's é/1", "it's%20%C3%A9%2F1", 'aXQncyDDqS8x', `it'"'"'s é/1`, 'first', 'second'];
  expect([secrets.masked(texts), secrets.unmasked(masked)]).toEqual([masked, texts]);
  // Digests of steps are made of this, so newer encodings must not change it.
  expect(secrets.mask("it's \\u00e9/1 it's é/1 first", 'given')).toBe("it's \\u00e9/1 ‹-e token› first");
});

test('a check before the run has no part in the names of its journal', () => {
  const [secrets, resumed] = [new Secrets(), new Secrets()];
  secrets.addLikely('h1', { token: 'of the check' });
  secrets.resetNames();
  for (const one of [secrets, resumed]) one.addLikely('h1', { token: 'of the run' });
  expect(secrets.masked(['of the run', 'of the check']).map(text => resumed.unmasked(text))).toEqual(['of the run', undefined]);
});

test('of an error that quotes a URL, a report loses only the password', () => {
  const secrets = new Secrets();
  secrets.addLikely('h1', { stderr: 'cannot reach https://ann:p%40ssword@git/a' });
  expect(['cannot reach https://ann:p%40ssword@git/a', 'p@ssword'].map(secrets.redact)).toEqual([
    'cannot reach https://ann:********@git/a',
    '********',
  ]);
});
