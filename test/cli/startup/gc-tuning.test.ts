import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

test("V8's flags are other ones during a run over many hosts, and afterwards those that cached code is accepted with", () => {
  const script = `import { cachedDataVersionTag as tag } from 'node:v8';
import { tuneGarbageCollection } from './src/cli/startup/gc-tuning.ts';
const before = tag(), few = tuneGarbageCollection(199) ?? tag(), tuned = tuneGarbageCollection(200), many = tag();
tuned[Symbol.dispose]();
console.log([few, many, tag()].map(one => one === before).join());`;
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' })).toBe('true,false,true\n');
});
