import { expect, test } from 'vitest';
import { controlPersistMs } from '../../../../src/hosts/transport/ssh-config/control-persist.ts';

test.each<[persist: string, ms: number]>([
  ['60', 60_000],
  ['60s', 60_000],
  ['1m30s', 90_000],
  ['no', 0],
  ['yes', 3_600_000],
  ['0', 3_600_000],
  ['2d', 3_600_000],
  ['soon', 0],
])('ControlPersist=%s', (controlpersist, ms) => {
  expect(controlPersistMs({ controlmaster: 'auto', controlpersist })).toBe(ms);
  expect(controlPersistMs({ controlpersist })).toBe(0);
});
