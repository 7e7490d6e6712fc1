import { KplayError } from '../../../model/errors.ts';
import { parsePlain } from '../../../model/json.ts';
import type { Fields, Plain } from '../../../model/module.ts';
import type { ProbeKind } from '../../../model/probe.ts';
import { shellPath } from '../../shell/path.ts';
import { IS_PROGRAM } from '../program.ts';

/**
 * Facts that a host tells of itself: the `*.fact` files of a directory (the subject), as JSON or INI; an executable one is run, and its output
 * read. Outward: such a program may look anywhere, and is never run ahead of its turn.
 */
export const localFacts: ProbeKind<Fields> = {
  name: 'local-facts',
  looksAt: 'outside',
  script: subjects =>
    [
      `${IS_PROGRAM}
facts() {
printf '\\0folder'
for f in "$1"/*.fact; do
  [ -e "$f" ] || [ -L "$f" ] || continue
  name=\${f##*/} rc=0 err=
  printf '\\0%s\\0%s\\0' "\${name%.fact}" "$f"
  if ! [ -e "$f" ]; then rc=gone
  elif [ -x "$f" ] && ! kplay_is_program "$f"; then rc=none
  elif [ -x "$f" ]; then err=$("$f" 2>&1 >&4 4>&- </dev/null); rc=$?
  else cat "$f" 2>/dev/null; fi
  printf '\\0%s\\0%s' "$rc" "$err"
done
} 4>&1`,
      ...subjects.map(subject => `facts ${shellPath(subject).text}`),
      ':',
    ].join('\n'),
  parse: (stdout, subjects) => {
    const directories = stdout.toString().split('\0folder').slice(1);
    return subjects.map((_, i): Fields | Error => {
      const pieces = (directories[i] ?? '').split('\0').slice(1);
      const local: Record<string, Plain> = {};
      for (let at = 0; at + 4 < pieces.length; at += 5) {
        const [name = '', path = '', text = '', rc = '', errors = ''] = pieces.slice(at, at + 5);
        // Ansible then has no facts at all.
        if (rc === 'none') return notRun(path);
        if (rc === 'gone') local[name] = `Could not stat fact (${path}): [Errno 2] No such file or directory: '${path}'`;
        else local[name] = rc === '0' ? read(text, path) : `Failure executing fact script (${path}), rc: ${rc}, err: ${errors}`;
      }
      return { local };
    });
  },
};

const notRun = (path: string): KplayError =>
  new KplayError('E_PROBE', `[Errno 8] Exec format error: b'${path}'`, {
    hint: 'the file is executable but cannot be run: remove its execute permission, or add a shebang line',
  });

const read = (text: string, path: string): Plain => {
  try {
    return parsePlain(text);
  } catch {
    const sections = ini(text);
    if (sections === undefined) return `error loading facts as JSON or ini - please check content: ${path}`;
    try {
      return Object.fromEntries(Object.entries(sections).map(([name, options]) => [name, filledIn(options)]));
    } catch (error) {
      if (error instanceof SyntaxError) return `error loading facts as ini - please check content: ${path} (${error.message})`;
      throw error;
    }
  }
};

/** `%(name)s` in a value stands for another one of its section, and `%%` for a percent sign. */
const filledIn = (options: Readonly<Record<string, string>>): Fields => {
  const fill = (value: string, depth: number): string =>
    value.replace(/%(?:(%)|\(([^)]+)\)s)?/g, (found, percent: string | undefined, name = '', at: number) => {
      if (percent !== undefined) return percent;
      const other = options[name.toLowerCase()];
      if (found === '%') throw new SyntaxError(`'%' must be followed by '%' or '(', found: '${value.slice(at)}'`);
      if (other === undefined || depth > 10) throw new SyntaxError(`Bad value substitution: ${value}`);
      return fill(other, depth + 1);
    });
  return Object.fromEntries(Object.entries(options).map(([key, value]) => [key, fill(value, 0)]));
};

/** Facts that could not be read tell why instead. */
export const failuresIn = (local: Plain | undefined): readonly string[] =>
  Object.values(local ?? {}).filter(
    fact => typeof fact === 'string' && /^(?:Could not stat fact|Failure executing fact|error loading fact)/.test(fact),
  );

/** Python's configparser: keys in lower case, `=` or `:`, indented lines continue a value, [DEFAULT] holds for every section. */
const ini = (text: string): Readonly<Record<string, Readonly<Record<string, string>>>> | undefined => {
  const sections: Record<string, Record<string, string>> = {};
  let section: Record<string, string> | undefined;
  let key: string | undefined;
  for (const line of text.split('\n')) {
    if (/^\s*([#;]|$)/.test(line)) continue;
    const header = /^\[(.+)\]/.exec(line)?.[1];
    const pair = /^([^\s=:][^=:]*?)\s*[=:]\s*(.*?)\s*$/.exec(line);
    if (header !== undefined) [section, key] = [(sections[header] ??= {}), undefined];
    else if (/^\s/.test(line) && section !== undefined && key !== undefined) section[key] += `\n${line.trim()}`;
    else if (pair !== null && section !== undefined) section[(key = (pair[1] ?? '').toLowerCase())] = pair[2] ?? '';
    else return undefined;
  }
  const { DEFAULT = {}, ...rest } = sections;
  return Object.fromEntries(Object.entries(rest).map(([name, options]) => [name, { ...DEFAULT, ...options }]));
};
