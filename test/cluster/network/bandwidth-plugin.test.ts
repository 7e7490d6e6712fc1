import { execFileSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder } from '../../cli/_kplay.ts';

const MAX = 4_294_967_295;

/** The configuration that the real plugin would get. */
const passedOn = (runtimeConfig: object): unknown => {
  const script = readFileSync('playbooks/roles/flannel/files/kplay-bandwidth.sh', 'utf8');
  const directory = folder({ 'kplay-bandwidth': script, bandwidth: '#!/bin/sh\nexec cat\n' });
  chmodSync(join(directory, 'bandwidth'), 0o755);
  return JSON.parse(
    execFileSync('sh', [join(directory, 'kplay-bandwidth')], { input: JSON.stringify({ runtimeConfig }), encoding: 'utf8' }),
  );
};

test.for([
  [10_000_000, 1_000_000],
  [1000, 262_144],
  [400_000_000_000, MAX],
])('a rate of %i bit/s gets a burst of %i bits, and the unlimited direction none', ([rate, burst]) => {
  const bandwidth = { IngressRate: 0, IngressBurst: 0, EgressRate: rate, EgressBurst: MAX };
  expect(passedOn({ bandwidth })).toEqual({ runtimeConfig: { bandwidth: { ...bandwidth, EgressBurst: burst } } });
});

test('the configuration of a pod without limits is unchanged', () => {
  expect(passedOn({ text: String.raw`%s \n $HOME` })).toEqual({ runtimeConfig: { text: String.raw`%s \n $HOME` } });
});
