import { isIP } from 'node:net';
import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { shellPath } from '../../hosts/shell/path.ts';
import { NODE_FORMAT, parseNode } from '../../hosts/probes/stat.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { type PythonRegex, pythonRegex } from '../../ansible/value/text/python-regex.ts';
import { argsOf, choice, int, list, nonEmpty, optional, path, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { writesNothing } from '../arguments/writes.ts';
import { octal } from '../arguments/mode.ts';

/** TCP states by the number that /proc/net/tcp has for them. */
const TCP_STATES: Readonly<Record<string, string>> = {
  ESTABLISHED: '01',
  SYN_SENT: '02',
  SYN_RECV: '03',
  FIN_WAIT1: '04',
  FIN_WAIT2: '05',
  TIME_WAIT: '06',
};

const args = argsOf(() => ({
  host: str.default('127.0.0.1').describe('Name or address, as resolved on the host.'),
  port: optional(int.transform(port => port || undefined)).describe('Port to wait for.'),
  path: nonEmpty(path).describe('File on the host to wait for.'),
  state: choice('started', 'stopped', 'present', 'absent', 'drained')
    .default('started')
    .describe('State to wait for. A port can be open, closed or drained of connections; a file can be present or absent.'),
  search_regex: nonEmpty(str).describe('Regular expression that the file, or data from the port, must match.'),
  timeout: int.default(300).describe('Total timeout in seconds.'),
  connect_timeout: int.default(5).describe('Seconds to wait for one connection.'),
  delay: int.default(0).describe('Seconds to wait before the first check.'),
  sleep: int.default(1).describe('Seconds between checks.'),
  exclude_hosts: optional(list).describe('With drained: addresses whose connections are ignored.'),
  active_connection_states: list.default(Object.keys(TCP_STATES)).describe('With drained: TCP states that count as active.'),
  msg: nonEmpty(str).describe('Error message on timeout.'),
})).superRefine((params, context) => {
  if (params.port !== undefined && params.path !== undefined)
    context.addIssue('port and path parameter can not both be passed to wait_for');
  if (params.path !== undefined && (params.state === 'stopped' || params.state === 'drained'))
    context.addIssue(`state=${params.state} should only be used for checking a port in the wait_for module`);
  if (params.exclude_hosts !== undefined && params.state !== 'drained') context.addIssue('exclude_hosts should only be with state=drained');
  for (const state of params.active_connection_states)
    if (TCP_STATES[state] === undefined) context.addIssue(`unknown active_connection_state (${state}) defined`);
});
type Args = z.output<typeof args>;

/** Connects with nc, bash or curl, whichever the host has. nc and bash can tell a refused connection from a timeout; for curl the time to connect tells. */
const CONNECT = `limit=; command -v timeout >/dev/null 2>&1 && limit="timeout $wait"
connects() {
  case $tool in
    bash) $limit bash -c 'exec 3<>"/dev/tcp/$1/$2"' - "$host" "$port" ;;
    nc) nc -z -w "$wait" "$host" "$port" </dev/null ;;
    busybox-nc) nc -w "$wait" "$host" "$port" </dev/null >/dev/null ;;
    curl) case $(curl -s -m "$wait" -o /dev/null -w '%{time_connect}' "telnet://$at:$port" </dev/null) in *[1-9]*) ;; *) return 1 ;; esac ;;
  esac
} 2>/dev/null
sends() {
  case $tool in
    bash) $limit bash -c 'exec 3<>"/dev/tcp/$1/$2"; shift 2; exec "$@" <&3' - "$host" "$port" grep -m 1 -q $kind -- "$pattern" || {
      # grep never sees a last line without a line break, such as a prompt, while the connection is open.
      [ $? = 124 ] || [ -n "$whole" ] && $limit bash -c 'exec cat <"/dev/tcp/$1/$2"' - "$host" "$port" | contains -q; } ;;
    nc|busybox-nc) nc -w "$wait" "$host" "$port" </dev/null | contains -q ;;
    curl) curl -s -N -m "$wait" "telnet://$at:$port" </dev/null | contains -q ;;
  esac
} 2>/dev/null
case $host in *:*) at="[$host]" ;; *) at=$host ;; esac
if command -v bash >/dev/null 2>&1; then tool=bash
elif command -v nc >/dev/null 2>&1; then
  case $(nc -h 2>&1; nc --help 2>&1) in *BusyBox*) tool=busybox-nc ;; *) tool=nc ;; esac
elif command -v curl >/dev/null 2>&1; then tool=curl
else echo tool; exit 0
fi`;

/** GNU's grep reads the expressions of Perl, which are nearest to Python's; others get extended ones. */
const GREP = `kind=-E; echo x | grep -qP x 2>/dev/null && kind=-aP
contains() {
  if [ -n "$whole" ] && [ $kind = -aP ]; then grep -m 1 -zaoP "$@" -- "(?m)$pattern"; else grep -m 1 $kind "$@" -- "$pattern"; fi
}`;
/** Whether a match may span lines. Other expressions are matched line by line, which needs little memory. */
const SPANS_LINES = /\n|\\[nsSWD]|\[\^|\(\?[a-z]*s/;

const LOOP = `start=$(date +%s); end=$((start + limit_all))
told() { echo "$1 $(($(date +%s) - start))"; }
[ "$delay" -le 0 ] || sleep "$delay"
first=1; [ "$limit_all" -gt 0 ] || first=
while [ -n "$first" ] || [ "$(date +%s)" -lt "$end" ]; do
  first=
  if met; then told met; found; exit 0; fi
  sleep "$pause"
done
told late`;

/** An address as /proc/net/tcp writes it: each four bytes in the order of a little-endian machine. */
const kernelAddress = (address: string): string => {
  const words = isIP(address) === 4 ? [address.split('.').map(Number)] : v6Words(address);
  return words.map(bytes => bytes.toReversed().map(hex).join('')).join('');
};
/** A socket that listens on both families shows an IPv4 address in its IPv6 form. */
const kernelAddresses = (hosts: readonly string[]): string =>
  ` ${hosts
    .map(host => (host === 'localhost' ? '127.0.0.1' : host))
    .flatMap(address => (isIP(address) === 4 ? [address, `::ffff:${address}`] : [address]))
    .map(kernelAddress)
    .join(' ')} `;
const hex = (byte: number): string => byte.toString(16).padStart(2, '0').toUpperCase();
const v6Words = (address: string): readonly number[][] => {
  const [head = '', tail] = new URL(`http://[${address}]`).hostname.slice(1, -1).split('::');
  const groups = (text: string | undefined): number[] =>
    text === undefined || text === '' ? [] : text.split(':').map(part => Number.parseInt(part, 16));
  const [left, right] = [groups(head), groups(tail)];
  const all = tail === undefined ? left : [...left, ...Array.from({ length: 8 - left.length - right.length }, () => 0), ...right];
  return [0, 2, 4, 6].map(i => [all[i] ?? 0, all[i + 1] ?? 0].flatMap(group => [group >> 8, group & 255]));
};

const drainedCondition = ({ host, port = 0, exclude_hosts = [], active_connection_states }: Args): string => {
  const states = active_connection_states.map(state => TCP_STATES[state] ?? '').join(' ');
  const everywhere = host === '0.0.0.0' || host === '::' ? '1' : '';
  return sh`met() {
  cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk -v states=${` ${states} `} -v here=${kernelAddresses([host])} -v all=${everywhere} -v port=${port.toString(16).padStart(4, '0').toUpperCase()} -v away=${kernelAddresses(exclude_hosts)} '
    $2 ~ /:/ { split($2, mine, ":"); split($3, theirs, ":")
      if (mine[2] == port && index(states, " " $4 " ") && !index(away, " " theirs[1] " ") && (all != "" || index(here, " " mine[1] " "))) n++ }
    END { exit n > 0 }'
}`;
};

const conditionScript = (params: Args): string => {
  const { path: file, port, state, search_regex } = params;
  if (state === 'drained') return drainedCondition(params);
  const gone = state === 'absent' || state === 'stopped';
  if (file !== undefined) {
    const word = raw(shellPath(file).text);
    const there = search_regex === undefined ? sh`[ -e ${word} ]` : sh`[ -e ${word} ] && contains -q 2>/dev/null <${word}`;
    return `${search_regex === undefined ? '' : GREP}\nmet() { ${gone ? sh`! [ -e ${word} ]` : there}; }
found() { echo "$(stat -c '${NODE_FORMAT}' -- ${word.text} 2>/dev/null)"; ${search_regex === undefined || gone ? ':' : sh`grep -m 1 $kind -- "$pattern" ${word} || contains <${word}`}; }`;
  }
  if (port === undefined) return 'met() { false; }';
  return `${CONNECT}\n${search_regex === undefined ? '' : GREP}\nmet() { ${gone ? '! connects' : search_regex === undefined ? 'connects' : 'sends'}; }`;
};

const timeoutMessage = ({ host, port, path: file, state, search_regex }: Args): string => {
  const at = port === undefined ? file : `${host}:${port}`;
  if (state === 'drained') return `Timeout when waiting for ${host}:${port ?? 'None'} to drain`;
  if (state === 'absent' || state === 'stopped')
    return `Timeout when waiting for ${at} to be ${port === undefined ? 'absent' : 'stop'}.`.replace('be stop.', 'stop.');
  if (search_regex !== undefined) return `Timeout when waiting for search string ${search_regex} in ${at}`;
  return `Timeout when waiting for ${port === undefined ? 'file ' : ''}${at}`;
};

/** Groups of the first match, by number and by name. */
const matchFields = (
  regex: string | undefined,
  text: string,
): { readonly match_groups: readonly Plain[]; readonly match_groupdict: Fields } => {
  const none = { match_groups: [], match_groupdict: {} };
  if (regex === undefined || text === '') return none;
  const found = compileRegex(regex).exec(text.replace(/\0.*/s, ''));
  if (found === undefined) return none;
  return {
    match_groups: found.slice(1).map(group => group ?? null),
    match_groupdict: Object.fromEntries(Object.entries(found.groups).map(([name, group]) => [name, group ?? null])),
  };
};
const compileRegex = (regex: string): PythonRegex => {
  try {
    return pythonRegex(regex, { multiline: true });
  } catch (cause) {
    throw new KplayError('E_ARGS', `Invalid regular expression: ${regex}`, { cause });
  }
};

/** Ansible adds this to every result that has a `path`; it replaces `state`. */
const pathInfo = (line: string): Fields => {
  const node = parseNode(line);
  if (node === undefined) return { state: 'absent' };
  const { uid, gid, owner, group, bits, sizeBytes, type, nlink } = node;
  const state = type === 'directory' || type === 'link' ? type : nlink > 1 ? 'hard' : 'file';
  return { uid, gid, owner, group, mode: octal(bits), size: sizeBytes, state };
};

export const waitFor = defineModule<undefined>()({
  name: 'wait_for',
  summary: 'Wait on the host for a port, a file, or connections to drain.',
  args,
  endsPrefetch: true,
  reach: 'host',
  writes: writesNothing,
  aside: true,
  checkMode: 'skip',
  needsAnsible(params) {
    const { state, host, exclude_hosts = [] } = params as Args;
    const name = [host, ...exclude_hosts].find(address => address !== 'localhost' && isIP(address) === 0);
    return state === 'drained' && name !== undefined ? `state=drained with the host name ${name}` : undefined;
  },
  observe: () => undefined,
  analyze(params) {
    if (params.search_regex !== undefined) compileRegex(params.search_regex);
    return [
      {
        key: 'wait',
        before: null,
        after: params.path ?? (params.port === undefined ? `${params.timeout} s` : `${params.host}:${params.port}`),
      },
    ];
  },

  act(params) {
    const { host, port, connect_timeout, timeout, delay, sleep, search_regex } = params;
    const idle = port === undefined && params.path === undefined && params.state !== 'drained';
    const settings = sh`host=${host} port=${port ?? ''} wait=${connect_timeout} limit_all=${timeout} delay=${delay} pause=${sleep} pattern=${search_regex ?? ''}
whole=${SPANS_LINES.test(search_regex ?? '') ? '1' : ''}
found() { :; }`;
    const script = idle ? sh`sleep ${delay + timeout}; echo met ${delay + timeout}` : [settings, conditionScript(params), LOOP].join('\n');
    return [{ script, exit: 'any', timeoutMs: (delay + timeout + connect_timeout + sleep + 30) * 1000 }];
  },

  result(params, _seen, _changes, outputs) {
    const [output] = outputs ?? [];
    if (output === undefined) return { changed: false, skipped: true, msg: 'remote module (wait_for) does not support check mode' };
    const [, word, seconds = '0', text = ''] = /^(\w+)(?: (\d+))?\n?([^]*)$/.exec(output.stdout.toString()) ?? [];
    if (word === 'tool')
      throw new KplayError('E_PROBE', 'the host has no program that can test a port', {
        hint: 'install bash, nc or curl on the host, or delegate the task',
      });
    const elapsed = Number(seconds);
    if (word !== 'met') return { changed: false, failed: true, msg: params.msg ?? timeoutMessage(params), elapsed };
    const { state, port = null, path: file = null, search_regex = null } = params;
    const [line = '', ...rest] = file === null ? [] : text.split('\n');
    const about = { changed: false, state, port, path: file, search_regex, ...matchFields(params.search_regex, rest.join('\n')), elapsed };
    return file === null ? about : { ...about, ...pathInfo(line) };
  },
});
