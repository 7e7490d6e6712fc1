import { chmodSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ensurePrivateDirectory } from '../../../../src/app/daemon/connections/location.ts';
import { tempFolder } from '../../../hosts/transport/_shells.ts';

describe('the folder of kept connections', () => {
  test('is made for its user alone', () => {
    const folder = join(tempFolder(), 'a/daemon');
    ensurePrivateDirectory(folder);
    ensurePrivateDirectory(folder);
  });

  test.each<[what: string, make: (folder: string) => void]>([
    ['others may enter', folder => (mkdirSync(folder), chmodSync(folder, 0o750))],
    ['a link leads to', folder => symlinkSync(tempFolder(), folder)],
  ])('that %s is refused', (_what, make) => {
    const folder = join(tempFolder(), 'daemon');
    make(folder);
    expect(() => ensurePrivateDirectory(folder)).toThrow(expect.objectContaining({ code: 'E_USAGE' }));
  });

  test('whose name is too long for a socket is refused', () => {
    expect(() => ensurePrivateDirectory(join(tempFolder(), 'a'.repeat(80)))).toThrow(expect.objectContaining({ code: 'E_USAGE' }));
  });
});
