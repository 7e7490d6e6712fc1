import { createHash, randomBytes } from 'node:crypto';
import { chmodSync, chownSync, linkSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Output, Step } from '../../../src/model/module.ts';
import { resumableWrite } from '../../../src/tasks/files/atomic-write.ts';
import { tempFolder } from '../../hosts/transport/_shells.ts';
import { execute, type Shell, shells } from '../_converge.ts';

const BYTES = randomBytes(1 << 21);

const stepsFor = (path: string, bytes: Buffer, open: (fromByte?: number) => AsyncIterable<Uint8Array>): readonly Step[] => {
  const sha256 = createHash('sha256').update(bytes).digest('hex');
  return resumableWrite({
    path,
    from: { sizeBytes: bytes.length, open },
    sizeBytes: bytes.length,
    sha256,
    precondition: undefined,
    attributes: {},
    bits: 0o644,
  });
};

/** Sends a file as far as the link holds; says how it ended, and from which byte on it was sent. */
const upload = async (
  shell: Shell,
  path: string,
  linkBytes = Infinity,
  { bytes = BYTES, before: first = '', heard = true } = {},
): Promise<readonly [rc: number, fromByte: number]> => {
  let from = -1;
  const open = async function* (fromByte = 0): AsyncGenerator<Uint8Array> {
    from = fromByte;
    yield bytes.subarray(fromByte);
  };
  let before: Output | undefined;
  for (const { script, stdin } of stepsFor(path, bytes, open)) {
    const input = typeof stdin === 'function' ? stdin(before!) : stdin;
    const chunks: Uint8Array[] = [];
    if (input && 'open' in input) for await (const chunk of input.open()) chunks.push(chunk);
    const whole = heard ? first + script : `( ${script}\n) 2>&1 | :`;
    before = execute(shell, whole, Buffer.concat(chunks).subarray(0, linkBytes));
  }
  return [before!.rc, from];
};

describe.for(shells)('a large file in $name', shell => {
  test('goes on where the link broke, and nobody else can read it before', async () => {
    const dir = tempFolder();
    const path = join(dir, 'an image.tar');
    expect(await upload(shell, path, 1 << 20)).toEqual([1, 0]);
    const [part = ''] = readdirSync(dir);
    expect([part, statSync(join(dir, part)).mode & 0o777]).toEqual([expect.stringMatching(/^\.kplay\..*\.part\./), 0o600]);
    expect(await upload(shell, path, 1 << 10)).toEqual([1, 1 << 20]);
    expect(await upload(shell, path)).toEqual([0, (1 << 20) + (1 << 10)]);
    expect(readFileSync(path).equals(BYTES)).toBe(true);
    expect([readdirSync(dir), statSync(path).mode & 0o777]).toEqual([['an image.tar'], 0o644]);
  });

  test('goes on where its run was killed, and nobody heard what became of it', async () => {
    const dir = tempFolder();
    const path = join(dir, 'image');
    await upload(shell, path, 1 << 20, { heard: false });
    expect(readdirSync(dir)).toEqual([expect.stringContaining('.part.')]);
    expect(await upload(shell, path)).toEqual([0, 1 << 20]);
    expect(readdirSync(dir)).toEqual(['image']);
  });

  test('is sent anew where what is there is of something else, or was changed', async () => {
    const dir = tempFolder();
    const path = join(dir, 'image');
    await upload(shell, path, 1 << 20, { bytes: randomBytes(1 << 21) });
    expect(await upload(shell, path, 1 << 20)).toEqual([1, 0]);
    const [part = '', ...more] = readdirSync(dir);
    expect(more).toEqual([]);
    writeFileSync(join(dir, part), randomBytes(1 << 20));
    expect(await upload(shell, path)).toEqual([1, 1 << 20]);
    expect(readdirSync(dir)).toEqual([]);
    expect(await upload(shell, path)).toEqual([0, 0]);
    expect(readFileSync(path).equals(BYTES)).toBe(true);
  });

  test('is sent anew where somebody else has a hand in what is there, or goes on with it', async () => {
    const dir = tempFolder();
    const path = join(dir, 'image');
    const part = async (): Promise<string> => {
      await upload(shell, path, 1 << 20);
      return join(
        dir,
        readdirSync(dir).find(name => name.includes('.part.'))!,
      );
    };
    chownSync(await part(), 65_534, 65_534);
    expect(await upload(shell, path)).toEqual([0, 0]);
    linkSync(await part(), join(dir, 'theirs'));
    expect(await upload(shell, path)).toEqual([0, 0]);
    await part();
    const [taking] = stepsFor(path, BYTES, async function* () {});
    expect(execute(shell, taking!.script).stdout.toString()).toBe(`${1 << 20}\n`);
    expect(await upload(shell, path)).toEqual([0, 0]);
  });

  test('leaves nothing where there is no room for it', async () => {
    const dir = tempFolder();
    const [rc] = await upload(shell, join(dir, 'image'), Infinity, { before: 'ulimit -f 1024\n' });
    expect([rc === 0, readdirSync(dir)]).toEqual([false, []]);
  });

  test('leaves nothing where others could put something else in its place', async () => {
    const dir = tempFolder();
    chmodSync(dir, 0o1777);
    expect(await upload(shell, join(dir, 'image'), 1 << 20)).toEqual([1, 0]);
    expect(readdirSync(dir)).toEqual([]);
    expect(await upload(shell, join(dir, 'image'))).toEqual([0, 0]);
    expect(readdirSync(dir)).toEqual(['image']);
  });
});
