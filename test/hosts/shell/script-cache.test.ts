import fc from 'fast-check';
import { expect, test } from 'vitest';
import { cached, ScriptCache } from '../../../src/hosts/shell/script-cache.ts';

const line = fc.constantFrom('', 'echo a', '#', '#.', '#cached', '#end', ' #cached x', 'a\r#cached', '\u2028', 'y');

test('what is cut and put together again is the script but for the marks, whatever is in it', () => {
  const part = fc.tuple(fc.boolean(), fc.array(line, { minLength: 1, maxLength: 4 }));
  fc.assert(
    fc.property(fc.array(fc.array(part, { maxLength: 4 }), { maxLength: 4 }), scripts => {
      const [cache, held] = [new ScriptCache(), new Map<number, string>()];
      for (const parts of scripts) {
        const texts = parts.map(([constant, lines]) => ({ constant, text: lines.join('\n') }));
        const pieces = cache.cut(texts.map(({ constant, text }) => (constant ? cached(text) : `${text}\n`)).join(''));
        const whole = pieces.map(piece => {
          if ('stored' in piece) return held.get(piece.stored);
          if (piece.storeAs !== undefined) held.set(piece.storeAs, piece.text);
          return piece.text;
        });
        expect(whole.join('')).toBe(texts.map(({ text }) => `${text}\n`).join(''));
        expect(pieces.filter(piece => 'stored' in piece || 'storeAs' in piece)).toHaveLength(
          texts.filter(({ constant }) => constant).length,
        );
      }
    }),
  );
});

test('a remote shell stores a limited number of pieces', () => {
  const cache = new ScriptCache();
  const pieces = Array.from({ length: 200 }, (_, id) => cache.cut(cached(`echo ${id}`)));
  expect(pieces.filter(([piece]) => piece !== undefined && 'storeAs' in piece)).toHaveLength(128);
  expect(cache.cut(cached('echo 199'))).toEqual([{ text: 'echo 199\n' }]);
  expect(cache.cut(cached('echo 0'))).toEqual([{ stored: 1 }]);
});
