import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { packageFacts } from '../../../src/tasks/packages/package_facts.ts';
import { dashRoot, replaceProgram } from '../system/_accounts.ts';
import { runOnce } from '../_converge.ts';

describe.runIf(process.getuid?.() === 0)('what is installed', () => {
  const shell = dashRoot();
  const packages = async (): Promise<unknown> => (await runOnce(packageFacts, {}, { shell })).result;

  test('is asked of apt and apk only', async () => {
    replaceProgram(shell, 'dnf', ':');
    await expect(packages()).rejects.toThrow(/apt is not installed on the host, which has the package manager dnf/);
    await expect(runOnce(packageFacts, { manager: 'rpm' }, { shell })).rejects.toThrow(/^Could not detect a supported package manager/);
  });

  test('is what apk lists where there is no apt', async () => {
    replaceProgram(shell, 'apk', "printf '%s\\n' musl-utils-1.2.3-r4 zlib-1.3-r0");
    expect(await packages()).toEqual({
      ansible_facts: {
        packages: {
          'musl-utils': [{ name: 'musl-utils', version: '1.2.3', release: 'r4', source: 'apk' }],
          zlib: [{ name: 'zlib', version: '1.3', release: 'r0', source: 'apk' }],
        },
      },
    });
    replaceProgram(shell, 'apk', 'exit 1');
    expect((await runOnce(packageFacts, { manager: 'apk' }, { shell })).result).toEqual({
      ansible_facts: { packages: {} },
      warnings: ['Failed to retrieve packages with apk: Unable to list packages rc=1 : '],
    });
    rmSync(join(shell.root, 'bin/apk'));
  });

  test('has its first origin, the section of its repository, and an architecture where that is another', async () => {
    const helper = '/usr/lib/apt/apt-helper';
    mkdirSync(join(shell.root, dirname(helper)), { recursive: true });
    mkdirSync(join(shell.root, 'var/lib/apt/lists'), { recursive: true });
    writeFileSync(
      join(shell.root, 'var/lib/apt/lists/a_Packages'),
      'Package: own\nVersion: 1\nSection: admin\n\nPackage: own\nVersion: 2\nSection: old\n',
    );
    writeFileSync(join(shell.root, helper), '#!/bin/dash\nshift; cat "$@"\n', { mode: 0o755 });
    replaceProgram(shell, 'apt-get', ':');
    replaceProgram(shell, 'dpkg', 'echo amd64');
    replaceProgram(
      shell,
      'dpkg-query',
      `printf '%s\\t%s\\t%s\\t%s\\t%s\\n' own all 1 utils installed lib amd64 2:1-1 libs installed lib i386 2:1-1 libs half-configured gone amd64 1 x config-files`,
    );
    replaceProgram(
      shell,
      'apt-cache',
      `[ $# -gt 1 ] || { cat <<'END'; exit; }
Package files:
 100 /var/lib/dpkg/status
     release a=now
 500 https://example.org stable/main amd64 Packages
     release v=1,o=My, own repo,a=stable,n=stable,l=L,c=main,b=amd64
     origin example.org
  -1 https://example.org/none ./ Packages
     release c=
Pinned packages:
END
[ "$*" = 'policy own:all lib:amd64 lib:i386' ] || exit 1
cat <<'END'
own:
  Installed: 1
  Candidate: 2
  Version table:
     2 500
        500 https://example.org stable/main amd64 Packages
 *** 1 500
        500 https://example.org stable/main amd64 Packages
        100 /var/lib/dpkg/status
lib:
  Version table:
 *** 2:1-1 100
        100 /var/lib/dpkg/status
lib:i386:
  Version table:
 *** 2:1-1 -1
         -1 https://example.org/none ./ Packages
        500 https://example.org stable/main amd64 Packages
END`,
    );
    const lib = { name: 'lib', version: '2:1-1', arch: 'amd64', category: 'libs', origin: '', source: 'apt' };
    expect(await packages()).toEqual({
      ansible_facts: {
        packages: {
          own: [{ name: 'own', version: '1', arch: 'all', category: 'admin', origin: 'My, own repo', source: 'apt' }],
          lib: [lib],
          'lib:i386': [{ ...lib, name: 'lib:i386', arch: 'i386' }],
        },
      },
    });
  });
});
