import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { ALGORITHMS } from '../../../../src/hosts/transport/ssh/host-keys.ts';

test("kplay's host key algorithms are ssh2's, in the same order", () => {
  const { DEFAULT_SERVER_HOST_KEY } = createRequire(import.meta.url)('ssh2/lib/protocol/constants.js') as Record<string, unknown>;
  expect(DEFAULT_SERVER_HOST_KEY).toEqual(ALGORITHMS);
});
