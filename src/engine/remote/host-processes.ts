import type { Process, HostView, NoView } from '../../cluster/guard/guard.ts';
import type { Response } from '../../model/session.ts';
import { failureReason } from '../../model/text/reason.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { hostPathsIn } from './host-paths.ts';

/**
 * Prints what the host shows about a program, one fact per line, without contacting the program. Exits with 3 if other users' processes are
 * hidden (hidepid, proc(5)). `returning`: what a container engine, systemd or a kubelet will restart. Docker and systemd get
 * `patienceSeconds` per query, so that a hung one does not block the rest.
 */
export const hostViewScript = (program: string, patienceSeconds = 7): string => sh`${raw(runningScript(program))}
patience=${String(patienceSeconds)}
${raw(MANAGERS)}`;
/** The same without asking Docker and systemd. */
export const runningScript = (program: string): string => sh`program=${program}
${raw(RUNNING)}`;

const HIDDEN = 3;

/** All Kubernetes components may share one binary and differ only in their arguments. A process that exits meanwhile prints nothing. */
const RUNNING = `
{ IFS= read -r name </proc/1/comm; } 2>/dev/null || exit ${HIDDEN}
prefix=$(printf %s "$program" | tr a-z- A-Z_)_ kubelet=
words() { { tr '\\n\\0' ' \\n' <"$1"; } 2>/dev/null; }
# The UID of a pod from the API server has dashes, or underscores with the systemd cgroup driver. That of a static pod is a hash without either.
api_pod() { sed -n '/kubepods/s/.*pod\\([0-9a-f]\\{8\\}[-_][-_0-9a-f]\\{27\\}\\).*/\\1/p' "$1/cgroup" 2>/dev/null | sed -n 1p; }
listening() { cat "$1/net/tcp" "$1/net/tcp6" 2>/dev/null | sed -n 's/^ *[0-9]*: [0-9A-F]*:\\([0-9A-F]*\\) [0-9A-F]*:[0-9A-F]* 0A .*/'"$2"' \\1/p'; }
for process in /proc/[0-9]*; do
  { IFS= read -r name <"$process/comm"; } 2>/dev/null || continue
  [ "$name" != kubelet ] || kubelet=yes
  case $name in
    "$program" | "$program"[-_.][0-9v]*) ;;
    hyperkube | kubelite | ld-linux*) words "$process/cmdline" | grep -Eq "(^|/|kube-)\${program#kube-}\\$" || continue ;;
    *) continue ;;
  esac
  text=$(words "$process/cmdline")
  [ -n "$text" ] || continue
  # A pod with a network of its own is somebody's application, and no part of this host's.
  if grep -q kubepods "$process/cgroup" 2>/dev/null && [ "$(readlink "$process/ns/net")" != "$(readlink /proc/1/ns/net)" ]; then continue; fi
  # So is a pod from the API server in the host's network, unless the host itself runs in that pod.
  pod=$(api_pod "$process")
  [ -z "$pod" ] || [ "$pod" = "$(api_pod /proc/1)" ] || continue
  echo "process \${process#/proc/}"
  printf '%s\\n' "$text" | sed 's/^/word /'
  words "$process/environ" | sed -n "s/^$prefix/env &/p"
  file=$(printf '%s\\n' "$text" | sed -n -e 's/^--*config-file=//p' -e '/^--*config-file$/{' -e n -e p -e '}')
  [ -n "$file" ] || file=$(words "$process/environ" | sed -n "s/^\${prefix}CONFIG_FILE=//p")
  [ -z "$file" ] || sed 's/^/config /' "$process/root$file" 2>/dev/null
  ls -l "$process/fd" 2>/dev/null | sed -n -e '/\\/member\\/snap\\/db (deleted)$/s/.*/lost data/p' -e '/\\/member\\/snap\\/db$/s/.* -> /database /p'
  listening "$process" own-port
  sed 's/^/mount /' "$process/mountinfo" 2>/dev/null
  sed 's/^/host-mount /' /proc/self/mountinfo 2>/dev/null
done
listening /proc port
sed -n '/|--/{s/.*|-- //;h;};/host LOCAL/{x;s/^/address /p;x;}' /proc/net/fib_trie 2>/dev/null
sed -n 's/^\\([0-9a-f]\\{32\\}\\) .*/address \\1/p' /proc/net/if_inet6 2>/dev/null
:`;
const MANAGERS = `# A query that runs out of time fails: with 124 by coreutils' timeout, with 143 by busybox's.
answered() { [ "$1" != 124 ] && [ "$1" != 143 ]; }
limit=
! command -v timeout >/dev/null || limit="timeout $patience"
grep -ls kubepods /proc/[0-9]*/cgroup | sed -n '1s/.*/pods/p'
if command -v docker >/dev/null; then
  containers() {
    { found=$($limit docker ps --all --no-trunc "$@"); } 2>/dev/null
    answered $? && { printf '%s\\n' "$found" | grep -F -- "$program" || :; }
  }
  containers --filter status=restarting --format 'returning container {{.Names}} {{.Image}} {{.Command}}' &&
    containers --filter status=exited --filter status=created --format 'stopped container {{.Names}} {{.Image}} {{.Command}}' ||
    echo 'returning Docker does not answer, and may have a container of it'
fi
if command -v systemctl >/dev/null; then
  units() {
    kind=$1
    shift
    { found=$($limit systemctl "$@" --no-legend "$program*"); } 2>/dev/null
    answered $? && printf '%s\\n' "$found" | sed -n "s/^\\([^ ][^ ]*\\).*/$kind unit \\1/p"
  }
  units returning list-units --all --plain --state=activating && units stopped list-unit-files ||
    echo 'returning systemd does not answer, and may have a unit of it'
fi
if [ -n "$kubelet" ]; then
  grep -lE "^ +name: \\"?$program\\"?\\$" /etc/kubernetes/manifests/*.y*ml /etc/kubernetes/manifests/*.json 2>/dev/null | sed 's/^/returning static pod /'
fi
:`;

/** The view that the script has printed, or why it has printed none. */
export const viewFrom = ({ rc, stdout, stderr }: Response): HostView | NoView => {
  if (rc === 0) return readHostView(stdout.toString());
  if (rc === HIDDEN) return { cause: 'processes of other users are hidden (hidepid)', hint: 'run as root (become: true)' };
  return noViewAfter(`exit status ${rc} ${failureReason(stderr.toString())}`.trim());
};

/** The script did not run to its end: the host is unreachable, become failed, or time ran out. */
export const noViewAfter = (error: unknown): NoView => ({
  cause: `listing its processes failed: ${error instanceof Error ? error.message : String(error)}`,
  hint: 'check that the host is reachable and not overloaded, then run again',
});

export const readHostView = (printed: string): HostView => {
  const facts = printed.split('\n').map(line => {
    const [kind = ''] = line.split(' ', 1);
    return [kind, line.slice(kind.length + 1)] as const;
  });
  const of = (wanted: string): string[] => facts.flatMap(([kind, text]) => (kind === wanted ? [text] : []));
  const starts = facts.flatMap(([kind], index) => (kind === 'process' ? [index] : []));
  return {
    processes: starts.map((from, index) => processOf(facts.slice(from, starts[index + 1]))),
    ports: portsOf(of('port')),
    addresses: new Set(of('address').map(addressOf)),
    returning: of('returning'),
    stopped: of('stopped'),
    pods: of('pods').length > 0,
  };
};

const processOf = (facts: readonly (readonly [string, string])[]): Process => {
  const of = (wanted: string): string[] => facts.flatMap(([kind, text]) => (kind === wanted ? [text] : []));
  const pairs = of('env').map((text): [string, string] => {
    const at = text.indexOf('=');
    return [text.slice(0, at), text.slice(at + 1)];
  });
  const [database] = of('database');
  const texts = [...of('word'), ...of('env'), ...of('config'), database?.replace(/\/member\/snap\/db$/, '') ?? ''];
  return {
    ports: portsOf(of('own-port')),
    hostPaths: hostPathsIn(texts, of('mount'), of('host-mount')),
    ...(database !== undefined && { database }),
    pid: Number(of('process')[0]),
    words: of('word'),
    environment: new Map(pairs),
    config: of('config').join('\n'),
    ...(of('lost').length > 0 && { hasLostData: true }),
  };
};

const portsOf = (hex: readonly string[]): ReadonlySet<number> => new Set(hex.map(port => Number.parseInt(port, 16)));

/** IPv6 addresses are 32 digits there; a URL has them as `new URL` writes them. */
const addressOf = (text: string): string =>
  text.includes('.') ? text : new URL(`http://[${text.match(/.{4}/g)?.join(':') ?? '::'}]`).hostname.slice(1, -1);
