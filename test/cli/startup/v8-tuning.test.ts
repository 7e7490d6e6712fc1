import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

/** What V8 makes of its flags before, during and after a run over so many hosts. */
const tagsAround = (hosts: number): readonly string[] => {
  const script = `import { cachedDataVersionTag as tag } from 'node:v8';
import { tuneV8 } from './src/cli/startup/v8-tuning.ts';
const before = tag(), tuned = tuneV8(${hosts}), during = tag();
tuned[Symbol.dispose]();
console.log([before, during, tag()].join());`;
  return execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' }).trim().split(',');
};

test.for([10, 200])(
  "V8's flags are other ones during a run over %i hosts, and afterwards those that cached code is accepted with",
  hosts => {
    const tags = tagsAround(hosts);
    expect(tags.map(one => one === tags[0])).toEqual([true, false, true]);
  },
);

test('many hosts begin at 200', () => {
  const [few, most, many] = [10, 199, 200].map(hosts => tagsAround(hosts)[1]);
  expect([most === few, most === many]).toEqual([true, false]);
});
