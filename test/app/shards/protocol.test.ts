import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import type { Clock } from '../../../src/model/clock.ts';
import { MessageStream } from '../../../src/app/shards/protocol.ts';

/** Each wait takes one turn of the event loop; `onWait` is told how long all of them would have taken. */
const hurried = (onWait: (passedMs: number) => void): Clock => {
  let passedMs = 0;
  const wait = (durationMs: number): Promise<void> => (onWait((passedMs += durationMs)), new Promise(setImmediate));
  return { now: () => new Date(passedMs), tick: () => passedMs, wait };
};

test('a link that breaks without a word is given up after two minutes, and one that only has nothing to say is not', async () => {
  const [input, output] = [new PassThrough(), new PassThrough()];
  const clock = hurried(passedMs => passedMs <= 600_000 && input.write(passedMs === 600_000 ? '{"last":true}\n' : '\n'));
  using channel = new MessageStream(input, output, clock);
  expect(await Array.fromAsync(channel.messages())).toEqual([{ last: true }]);
  expect(Math.round(clock.tick() / 60_000)).toBe(12);
  expect(String(output.read())).toMatch(/^\n+$/);
});

test('nothing is believed behind a line that is damaged', async () => {
  const input = new PassThrough().end('{"a":1}\n{"b":\n{"c":3}\n');
  using channel = new MessageStream(
    input,
    new PassThrough(),
    hurried(() => undefined),
  );
  expect(await Array.fromAsync(channel.messages())).toEqual([{ a: 1 }]);
});
