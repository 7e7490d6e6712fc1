import { isFields, parsePlain } from '../../model/json.ts';
import type { Change, Changes, Fields, Plain } from '../../model/module.ts';
import { withoutSummaries } from './error-summaries.ts';

/** What a module has printed and how it ended. */
export interface ModuleOutput {
  readonly rc: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A module's return values: the JSON object between whatever else was printed, or a failure with all that was said. */
export const fieldsIn = (printed: ModuleOutput, name = ''): Fields => {
  const found = objectIn(printed.stdout);
  if (typeof found === 'string') return failure(printed, found);
  if (found.fields['_ansible_trusted_utf8'] !== true && !isUnicode(found.fields))
    return failure(printed, `Module "${name}" returned non UTF-8 data in the JSON response.`);
  const { results, ...fields } = withoutSummaries(found.fields);
  const warnings = found.junk === '' ? [] : [`Module invocation had junk after the JSON data: ${found.junk}`];
  const given = Array.isArray(fields['warnings']) ? fields['warnings'] : [];
  return {
    ...Object.fromEntries(Object.entries(fields).filter(([name]) => !name.startsWith('_ansible_'))),
    ...(results !== undefined && { [Array.isArray(results) ? 'results' : 'ansible_module_results']: results }),
    ...linesOf('stdout', fields),
    ...linesOf('stderr', fields),
    ...(warnings.length > 0 && { warnings: [...given, ...warnings] }),
    ...(fields['failed'] === undefined && isBadStatus(fields['rc']) && { failed: true }),
  };
};
/** Python writes bytes that are no UTF-8 as halves of characters. */
const isUnicode = (value: Plain | undefined): boolean => {
  if (typeof value === 'string') return value.isWellFormed();
  if (value === null || typeof value !== 'object') return true;
  return Object.entries(value).every(([key, inner]) => key.isWellFormed() && isUnicode(inner as Plain));
};
const isBadStatus = (rc: Plain | undefined): boolean => rc !== undefined && rc !== null && Number(rc) !== 0;
const linesOf = (name: string, fields: Fields): Fields => {
  const text = fields[name];
  if (text === undefined || fields[`${name}_lines`] !== undefined) return {};
  return { [`${name}_lines`]: typeof text === 'string' && text !== '' ? text.replace(/\r?\n$/, '').split(/\r?\n/) : [] };
};

/** The reason, where there is none. */
const objectIn = (stdout: string): { readonly fields: Fields; readonly junk: string } | string => {
  const lines = stdout.split('\n');
  const first = lines.findIndex(line => line.trimStart().startsWith('{'));
  if (first < 0) return 'No start of json char found';
  const last = lines.findLastIndex(line => line.trimEnd().endsWith('}'));
  if (last < first) return 'No end of json char found';
  try {
    return {
      fields: parsePlain(lines.slice(first, last + 1).join('\n')) as Fields,
      junk: lines
        .slice(last + 1)
        .join('\n')
        .trim(),
    };
  } catch (error) {
    return (error as Error).message;
  }
};

const failure = ({ rc, stdout, stderr }: ModuleOutput, reason: string): Fields => ({
  failed: true,
  msg: `MODULE FAILURE: ${reason}\nSee stdout/stderr for the exact error`,
  module_stdout: stdout,
  module_stderr: stderr,
  rc,
  ...([stderr, stdout].some(text => text.startsWith('Traceback')) && { exception: stderr.startsWith('Traceback') ? stderr : stdout }),
});

/** What the module says that it has changed: texts, or fields by their names. */
export const changesIn = (name: string, fields: Fields): Changes => {
  if (fields['changed'] !== true) return [];
  const found = [fields['diff']].flat().flatMap(diff => (isFields(diff) ? changesOf(diff) : []));
  return found.length > 0 ? found : [{ key: name, before: null, after: null }];
};

const changesOf = ({ before = '', after = '', before_header: old, after_header: header = old, prepared }: Fields): Changes => {
  const place = typeof header === 'string' ? { path: header } : {};
  if (prepared !== undefined) return [{ ...place, key: 'prepared', before: null, after: prepared }];
  if (!isFields(before) && !isFields(after)) return before === after ? [] : [{ ...place, key: 'content', before, after }];
  const [one, other] = [before, after].map(side => (isFields(side) ? side : {})) as [Fields, Fields];
  return [...new Set([...Object.keys(one), ...Object.keys(other)])].flatMap((key): Change[] =>
    JSON.stringify(one[key]) === JSON.stringify(other[key]) ? [] : [{ ...place, key, before: one[key] ?? null, after: other[key] ?? null }],
  );
};
