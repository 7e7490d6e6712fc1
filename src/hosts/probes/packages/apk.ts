import type { ProbeKind } from '../../../model/probe.ts';
import { cached } from '../../shell/script-cache.ts';

/** What Alpine's package manager tells of all that is installed. */
export interface ApkAnswer {
  /** Of apk itself; undefined where there is none. */
  readonly rc: number | undefined;
  readonly packages: readonly Readonly<Record<'name' | 'version' | 'release', string>>[];
}

const SCRIPT = cached(`command -v apk >/dev/null 2>&1 || exit 0
text=$(apk info -v 2>/dev/null)
printf '%s\\n%s' "$?" "$text"`);

/** The subject is ignored. */
export const apkPackages: ProbeKind<ApkAnswer> = {
  name: 'apk packages',
  looksAt: 'host',
  script: () => SCRIPT,
  parse(stdout, subjects) {
    const [rc = '', ...lines] = stdout.toString().split('\n');
    const packages = lines.filter(Boolean).map(line => {
      const [, name = line, version = '', release = ''] = /^(.*)-([^-]*)-([^-]*)$/.exec(line) ?? [];
      return { name, version, release };
    });
    return subjects.map(() => ({ rc: rc === '' ? undefined : Number(rc), packages }));
  },
};
