import { expect, test } from 'vitest';
import { interned } from '../../../src/model/text/interned.ts';

test.for(['', '0', '007', '4294967295', '-0', '__proto__', 'constructor', '/etc/\u0000\ud800é'])('%j stays what it is', text => {
  expect(interned(text)).toBe(text);
});
