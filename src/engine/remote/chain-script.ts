import { randomBytes } from 'node:crypto';
import type { Output } from '../../model/module.ts';
import type { Confirmation } from '../../model/probe.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { IS_SHELL_CURRENT } from '../../hosts/shell/startup-files.ts';

/** One task or loop item as it is sent to the host. */
export interface SentLink {
  /** Unless all of them hold, the chain ends before this link. */
  readonly confirmations: readonly Confirmation[];
  /** Undefined: there is nothing to do. */
  readonly act: string | undefined;
}
/** A link that the host reached and confirmed. */
export interface AnsweredLink {
  /** A line for each confirmation that has `complete`. */
  readonly reported: readonly string[];
  readonly output: Output;
}

/**
 * Runs a change in a subshell, then prints four fields that each end with the mark: an empty one, status and time, the output of the
 * confirmations, and stderr. They are printed at once because each write is a packet. The subshell's status is read on a separate line,
 * because `set -e` has no effect inside a condition.
 */
const LINK = String.raw`exec 4>&1
kplay_said= kplay_t0=0 kplay_t=0
{ read -r kplay_t0 kplay_o </proc/uptime; } 2>/dev/null
kplay_link() {
kplay_e= kplay_r=0
if [ $# = 1 ]; then
kplay_e=$(exec 2>&1 >&4 4>&-; unset kplay_m; eval "$1")
kplay_r=$?
fi
{ read -r kplay_t kplay_o </proc/uptime; } 2>/dev/null
printf '%s' "$kplay_m$kplay_r $kplay_t0 $kplay_t$kplay_m$kplay_said$kplay_m$kplay_e$kplay_m"
kplay_said=
[ $kplay_r = 0 ] || exit 0
}`;
const FIELDS = 4;

/** One shell script for a chain, which ends at the first link that fails or is not confirmed, and the parser of its output. */
export const chainScript = (links: readonly SentLink[]): { readonly script: string; read(whole: Output): readonly AnsweredLink[] } => {
  const mark = `kplay-${randomBytes(12).toString('hex')}`;
  const functions = new Set(links.flatMap(({ confirmations }) => confirmations.flatMap(one => one.functions ?? [])));
  const lines = links.flatMap(({ confirmations, act }, at) => [
    // The change before may be one that a new shell would show, such as a umask in sudoers.
    ...(links[at - 1]?.act === undefined ? [] : [`${IS_SHELL_CURRENT} || exit 0`]),
    ...confirmations.map(({ test }) => `${test} || exit 0`),
    sh`kplay_link ${act === undefined ? [] : [act]}`,
  ]);
  return {
    script: [sh`kplay_m=${mark}`, LINK, ...functions, ...lines].join('\n'),
    read(whole) {
      const fields = split(whole.stdout, mark);
      const answered: AnsweredLink[] = [];
      let { startedAt } = whole;
      while (fields.length > FIELDS) {
        const [stdout, ended, reported, stderr] = fields.splice(0, FIELDS) as [Buffer, Buffer, Buffer, Buffer];
        const [rc = 1, begun = 0, now = 0] = ended.toString().split(' ').map(Number);
        const endedAt = new Date(whole.startedAt.getTime() + Math.round((now - begun) * 1000));
        answered.push({ reported: reported.toString().split('\n'), output: { rc, stdout, stderr, startedAt, endedAt } });
        startedAt = endedAt;
      }
      return answered;
    },
  };
};

const split = (bytes: Buffer, mark: string): Buffer[] => {
  const fields: Buffer[] = [];
  let from = 0;
  for (let to = bytes.indexOf(mark); to >= 0; to = bytes.indexOf(mark, from)) {
    fields.push(bytes.subarray(from, to));
    from = to + mark.length;
  }
  return [...fields, bytes.subarray(from)];
};
