import { execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readArchive, refuseLinksOutside } from '../../../src/ansible/galaxy/archive.ts';
import { digestOf, readTree } from '../../../src/ansible/galaxy/tree.ts';
import { folderWith, packed } from './_sources.ts';

/** An archive that a Python program makes member by member, as no tar would. */
const made = (members: string): Buffer =>
  execFileSync('python3', [
    '-c',
    `
import io, sys, tarfile
tar = tarfile.open(fileobj=sys.stdout.buffer, mode='w|')
def add(name, content=b'', **more):
    member = tarfile.TarInfo(name)
    member.size = len(content)
    for key, value in more.items(): setattr(member, key, value)
    tar.addfile(member, io.BytesIO(content))
${members}
tar.close()`,
  ]);
const unpacked = async (archive: Buffer): Promise<unknown> => refuseLinksOutside(await readArchive(archive, 'a.tar'), 'a.tar');

test.each([
  ['a path above it', "add('../x', b'1')", 'is outside'],
  ['a path from the root', "add('/etc/x', b'1')", 'is outside'],
  ['a path that goes up in its middle', "add('a/../../x', b'1')", 'is outside'],
  ['a link to the root', "add('x', type=tarfile.SYMTYPE, linkname='/etc/passwd')", 'link x points outside'],
  ['a link above it', "add('a/x', type=tarfile.SYMTYPE, linkname='../../x')", 'link a/x points outside'],
  [
    'a link that leads out by way of another',
    "add('a/b/up', type=tarfile.SYMTYPE, linkname='../..')\nadd('x', type=tarfile.SYMTYPE, linkname='a/b/up/../y')",
    'link x points outside',
  ],
  [
    'links in a circle',
    "add('x', type=tarfile.SYMTYPE, linkname='y')\nadd('y', type=tarfile.SYMTYPE, linkname='x')",
    'link x points outside',
  ],
  ['a file behind a link', "add('a', type=tarfile.SYMTYPE, linkname='b')\nadd('a/x', b'1')", 'the parent of a/x is not a directory'],
  ['a second name of a file elsewhere', "add('x', type=tarfile.LNKTYPE, linkname='/etc/passwd')", 'not a file, directory or link'],
  ['a device', "add('x', type=tarfile.CHRTYPE, devmajor=1, devminor=3)", 'not a file, directory or link'],
  ['a pipe', "add('x', type=tarfile.FIFOTYPE)", 'not a file, directory or link'],
])('an archive with %s is refused', async (_what, members, message) => {
  await expect(unpacked(made(members))).rejects.toMatchObject({ code: 'E_GALAXY', message: expect.stringContaining(message) });
});

test('what is no archive, or half of one, is refused', async () => {
  await expect(unpacked(Buffer.from('<html>not found</html>'))).rejects.toMatchObject({
    code: 'E_GALAXY',
    message: expect.stringContaining('not a tar archive'),
  });
  const whole = packed(folderWith({ x: 'y'.repeat(100_000) }));
  await expect(unpacked(whole.subarray(0, whole.length / 2))).rejects.toMatchObject({ code: 'E_GALAXY' });
});

test('holds what tar packed: long and other names, programs, links, second names', async () => {
  const dir = folderWith({ [`${'long/'.repeat(40)}x`]: '1', 'grün & ü': '2' });
  writeFileSync(join(dir, 'program'), '#!/bin/sh\n', { mode: 0o755 });
  mkdirSync(join(dir, 'empty'));
  symlinkSync('../program', join(dir, 'empty/link'));
  execFileSync('ln', [join(dir, 'program'), join(dir, 'second')]);
  const tree = await readArchive(packed(dir), 'a.tar.gz');
  expect(digestOf(tree)).toBe(digestOf(readTree(dir)));
  expect([...tree.keys()].toSorted()).toEqual([...readTree(dir).keys()].toSorted());
});
