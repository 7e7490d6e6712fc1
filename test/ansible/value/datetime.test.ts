import { expect, test } from 'vitest';
import { DateTime, strftime } from '../../../src/ansible/value/datetime.ts';

test.for(['%5d', '%#b', '%Ey', '%-F', '%^d'])('strftime refuses %s instead of guessing', code => {
  expect(() => strftime(code, new DateTime(new Date(0)))).toThrow(`does not support the format code ${code}`);
});
