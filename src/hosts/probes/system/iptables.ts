import { KplayError } from '../../../model/errors.ts';
import type { ProbeKind } from '../../../model/probe.ts';
import { sh } from '../../shell/sh.ts';

/** What a command of iptables that only looks has said. */
export interface FirewallAnswer {
  readonly rc: number;
  /** Or what it complains of. */
  readonly said: string;
}

/** A program of iptables and its arguments, as a subject. */
export const firewallSubject = (words: readonly string[]): string => JSON.stringify(words);

export const firewall: ProbeKind<FirewallAnswer> = {
  name: 'iptables',
  looksAt: 'host',
  script: subjects =>
    [
      'PATH=$PATH:/usr/sbin:/sbin',
      `ask() { said=$(LC_ALL=C "$@" 2>&1); printf '%s\\0%s\\0' "$?" "$said"; }`,
      ...subjects.map(subject => sh`ask ${JSON.parse(subject) as readonly string[]}`),
      ':',
    ].join('\n'),
  parse(stdout, subjects) {
    const told = stdout.toString().split('\0');
    return subjects.map((subject, i) => {
      const rc = Number(told[2 * i] ?? '');
      const [program = ''] = JSON.parse(subject) as readonly string[];
      return rc === 127
        ? new KplayError('E_PROBE', `Failed to find required executable "${program}"`, { hint: 'install the package iptables on the host' })
        : { rc, said: told[2 * i + 1] ?? '' };
    });
  },
};
