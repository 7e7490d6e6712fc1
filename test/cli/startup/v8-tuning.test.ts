import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

test.for([10, 200])(
  "V8's flags are other ones during a run over %i hosts, and afterwards those that cached code is accepted with",
  hosts => {
    const script = `import { cachedDataVersionTag as tag } from 'node:v8';
import { tuneV8 } from './src/cli/startup/v8-tuning.ts';
const before = tag(), tuned = tuneV8(${hosts}), during = tag();
tuned[Symbol.dispose]();
console.log([during, tag()].map(one => one === before).join());`;
    expect(execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' })).toBe('false,true\n');
  },
);
