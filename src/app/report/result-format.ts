import type { Fields, Plain } from '../../model/module.ts';
import { pythonJson } from './python-json.ts';

/** Writes the result of a task behind its `=>`; `isLong`: on several lines, where that is a matter of taste. */
export type ResultFormat = (fields: Fields, isLong: boolean) => string;

/** Writes YAML with multiline strings as blocks; `readable` strips characters that prevent that. Other strings fold at `width`. */
export type WriteYaml = (
  value: Plain,
  layout: { readonly indent: number; readonly width: number; readonly blocks: 'exact' | 'readable' },
) => string;

/** `isPretty`: on several lines always, or never; left out: where that is asked for. */
export const asJson =
  (isPretty?: boolean): ResultFormat =>
  (fields, isLong) =>
    pythonJson(fields, (isPretty ?? isLong) ? 4 : undefined);

/** Ansible's `callback_result_format=yaml` (CallbackBase._dump_results). Pretty output strips what YAML cannot write as a block. */
export const asYaml =
  (writeYaml: WriteYaml, isPretty = true): ResultFormat =>
  fields => {
    const text = isPretty
      ? writeYaml(withoutRepeatedLines(fields), { indent: 4, width: 80, blocks: 'readable' })
      : writeYaml(fields, { indent: 2, width: 80, blocks: 'exact' });
    return `\n${indented(text, '    ')}`;
  };

/** The callback community.general.yaml: `changed=true`, then the rest as YAML. */
export const asHeadedYaml =
  (writeYaml: WriteYaml): ResultFormat =>
  ({ changed, skipped, ...fields }) => {
    if (fields['censored'] !== undefined) return pythonJson({ censored: String(fields['censored']).replace(/^the/, 'The') });
    const flags = Object.entries({ changed, skipped }).flatMap(([name, value]) =>
      value === undefined ? [] : [`${name}=${String(value)} `],
    );
    const rest =
      Object.keys(fields).length === 0
        ? ''
        : `\n${writeYaml(withoutRepeatedLines(fields), { indent: 2, width: 1000, blocks: 'readable' })}`;
    return (flags.join('') + rest).replaceAll('\n', '\n  ').trimEnd();
  };

const STREAMS = ['stdout', 'stderr', 'msg', 'module_stdout', 'module_stderr'] as const;
/** The ansible.posix.debug callback: command output follows the result verbatim. `textOf` is Python's str. */
export const withOutputStreams =
  (textOf: (value: Plain) => string): ResultFormat =>
  fields => {
    const rest = Object.entries(fields).filter(([name]) => !STREAMS.some(stream => name === stream) && !/^std(out|err)_lines$/.test(name));
    const streams = STREAMS.flatMap(name => {
      const value = fields[name];
      const isEmpty = !value || (typeof value === 'object' && JSON.stringify(value).length === 2);
      return isEmpty ? [] : [`\n\n${name.toUpperCase()}:\n\n${textOf(value)}\n`];
    });
    return pythonJson(Object.fromEntries(rest), 4) + streams.join('');
  };

/** The streams are there as a whole. */
const withoutRepeatedLines = (fields: Fields): Fields =>
  Object.fromEntries(
    Object.entries(fields).map(([name, value]) => {
      const isRepeated = ['stdout_lines', 'stderr_lines'].includes(name) && fields[name.replace('_lines', '')] !== undefined;
      return [name, isRepeated ? '<omitted>' : value];
    }),
  );

const indented = (text: string, by: string): string => text.replaceAll(/^(?=.*\S)/gm, by);
