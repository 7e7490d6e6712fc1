import { randomBytes } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { ContentCache } from '../../../src/engine/remote/content-cache.ts';

const text = (last = 'x'): Buffer => Buffer.from(`${'a line\n'.repeat(10_000)}${last}`);
const boxed = (bytes: Uint8Array): object => ({ bytes });

test('of equal bytes a thing is made once, and never taken for that of others', () => {
  const { shared } = new ContentCache();
  const first = shared(text(), boxed);
  expect(shared(text('y'), boxed)).toEqual(boxed(text('y')));
  expect(shared(text(), bytes => bytes.length)).toBe(text().length);
  expect(shared(text(), boxed)).toBe(first);
});

test('contents that differ from host to host are not all kept', () => {
  const { shared } = new ContentCache();
  const first = shared(text(), boxed);
  for (let host = 0; host < 100; host++) shared(text(String(host)), boxed);
  expect(shared(text(), boxed)).not.toBe(first);
});

test('text is compressed once; what is short or does not shrink, not at all', () => {
  const contents = new ContentCache();
  const gzipped = contents.gzipped(text())!;
  expect(gunzipSync(gzipped).equals(text())).toBe(true);
  expect(contents.gzipped(text())).toBe(gzipped);
  expect([Buffer.alloc(1000), randomBytes(100_000)].map(bytes => contents.gzipped(bytes))).toEqual([undefined, undefined]);
});
