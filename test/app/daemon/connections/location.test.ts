import { chmodSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ensurePrivateDirectory } from '../../../../src/app/daemon/connections/location.ts';
import { tempFolder } from '../../../hosts/transport/_shells.ts';

describe('the folder of kept connections', () => {
  test('is made for its user alone', () => {
    const directory = join(tempFolder(), 'a/daemon');
    ensurePrivateDirectory(directory);
    ensurePrivateDirectory(directory);
  });

  test.each<[what: string, make: (directory: string) => void]>([
    ['others may enter', directory => (mkdirSync(directory), chmodSync(directory, 0o750))],
    ['a link leads to', directory => symlinkSync(tempFolder(), directory)],
  ])('that %s is refused', (_what, make) => {
    const directory = join(tempFolder(), 'daemon');
    make(directory);
    expect(() => ensurePrivateDirectory(directory)).toThrow(expect.objectContaining({ code: 'E_USAGE' }));
  });

  test('whose name is too long for a socket is refused', () => {
    expect(() => ensurePrivateDirectory(join(tempFolder(), 'a'.repeat(80)))).toThrow(expect.objectContaining({ code: 'E_USAGE' }));
  });
});
