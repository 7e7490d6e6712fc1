import { KplayError } from '../../model/errors.ts';
import type { Step } from '../../model/module.ts';
import type { ThirdPartyContext } from '../../model/third-party.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { makeTempDirectory } from '../../hosts/shell/temp-files.ts';
import { fromJson } from '../value/json.ts';
import { isMapping, pairsOf } from '../value/kinds.ts';
import { str } from '../value/repr.ts';
import { shlexSplit } from '../value/text/shlex.ts';
import { givenInterpreter, PYTHONS } from './host-python.ts';

/**
 * How a module wants its arguments. `python`: it is made for Ansible's own module code. The others are programs in any language: `substituted` has them put
 * into its text, the rest read the file that is their first argument, as JSON or as `name=value` words.
 */
export type ScriptKind = 'python' | 'substituted' | 'json' | 'words' | 'binary';

const HERE = '<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>';
const FOR_ANSIBLE =
  /(?:^|\n)\s*(?:from\s+(?:\.{2,}module_utils|ansible\.module_utils|ansible_collections)|import\s+(?:ansible\.module_utils|ansible_collections))/;

export const scriptKind = (source: Buffer): ScriptKind => {
  if (source.includes(0)) return 'binary';
  const text = source.toString();
  if (FOR_ANSIBLE.test(text)) return 'python';
  if (text.includes(HERE)) return 'substituted';
  return text.includes('WANT_JSON') ? 'json' : 'words';
};

/** Programs that are no text for an interpreter must be allowed to be executed where they are put. */
const directoryFor = (kind: ScriptKind): 'small' | 'large' => (kind === 'binary' ? 'large' : 'small');

const RUN = `kplay_leave() { rm -rf "$kplay_home"; }
trap kplay_leave EXIT
trap 'exit 143' HUP INT TERM PIPE
cat >"$kplay_home/module" && chmod 700 "$kplay_home/module" || exit`;

/** Finds the first of the words, each of which may be a program with arguments, that is on the host. */
const CHOOSE = `kplay_with=
for kplay_name; do
  if command -v "\${kplay_name%% *}" >/dev/null; then kplay_with=$kplay_name; break; fi
done
[ -n "$kplay_with" ] || { echo "$*: not found" >&2; exit 127; }`;

/** Runs a module that is a program of its own. It and its arguments are on the host only while it runs, in memory where that is possible. */
export const scriptStep = (
  { name, source, kind }: { readonly name: string; readonly source: Buffer; readonly kind: ScriptKind },
  args: string,
  { variable }: ThirdPartyContext,
): Step => {
  const isSubstituted = kind === 'substituted';
  const lines = [
    makeTempDirectory('kplay_home', directoryFor(kind)),
    RUN,
    // A builtin of the shell: no list of processes shows it.
    ...(isSubstituted ? [] : [sh`printf %s ${kind === 'words' ? wordsOf(args) : args} >"$kplay_home/args"`]),
    ...(kind === 'binary' ? ['kplay_with='] : [sh`set -- ${interpretersOf(name, source, variable)}`, CHOOSE]),
    `$kplay_with "$kplay_home/module"${isSubstituted ? '' : ' "$kplay_home/args"'} </dev/null`,
  ];
  const stdin = isSubstituted ? Buffer.from(source.toString().replaceAll(HERE, () => args)) : source;
  return { exit: 'any', script: lines.join('\n'), stdin };
};

/** `name=value` for a shell to read. */
const wordsOf = (args: string): string => {
  const value = fromJson(args);
  return isMapping(value)
    ? pairsOf(value)
        .map(([name, each]) => `${str(name)}=${sh`${str(each)}`} `)
        .join('')
    : '';
};

/** From the script's first line; the inventory may put another in its place, as `ansible_perl_interpreter` does. */
const interpretersOf = (name: string, source: Buffer, variable: ThirdPartyContext['variable']): readonly string[] => {
  const line = /^#!\s*(.*)/.exec(source.subarray(0, 1000).toString())?.[1];
  if (line === undefined) throw new KplayError('E_ARGS', `module (${name}) is missing interpreter line`);
  const words = shlexSplit(line);
  const program = (words[0]?.endsWith('/env') ? words[1] : words[0])?.split('/').at(-1) ?? '';
  const language = /^python[\d.]*$/.test(program) ? 'python' : program;
  const given = givenInterpreter(variable, language);
  if (given !== undefined) return [given];
  return language === 'python' ? PYTHONS : [line];
};
