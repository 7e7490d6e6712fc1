import { KplayError } from '../../model/errors.ts';
import type { ProbeKind } from '../../model/probe.ts';
import { sh } from '../shell/sh.ts';

/** Seconds since the epoch of `YYYY-MM-DD hh:mm:ss` in the host's time zone. */
export const epoch: ProbeKind<number> = {
  name: 'epoch',
  looksAt: 'host',
  script: subjects => subjects.map(subject => sh`date -d ${subject} +%s 2>/dev/null || echo`).join('\n'),
  parse: (stdout, subjects) => {
    const lines = stdout.toString().split('\n');
    return subjects.map((subject, i) =>
      /^-?\d+$/.test(lines[i] ?? '') ? Number(lines[i]) : new KplayError('E_PROBE', `the host cannot parse the time ${subject}`),
    );
  },
};

/** Seconds since the epoch on the host's clock. It is never fetched ahead, as time passes. */
export const clock: ProbeKind<number> = {
  name: 'clock',
  looksAt: 'outside',
  script: () => 'date +%s.%N',
  parse: (stdout, subjects) => {
    // busybox may not know %N.
    const seconds = Number.parseFloat(stdout.toString());
    return subjects.map(() => (Number.isNaN(seconds) ? new KplayError('E_PROBE', "cannot read the host's clock") : seconds));
  },
};
