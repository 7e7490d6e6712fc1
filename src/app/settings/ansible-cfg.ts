import { KplayError } from '../../model/errors.ts';

type Sections = ReadonlyMap<string, ReadonlyMap<string, string>>;

/**
 * Parses ansible.cfg like Python's configparser: `;` starts a comment after whitespace, `#` only at the start of a line. Fails with E_USAGE
 * at an invalid line.
 */
export const readIni = (text: string, file = 'ansible.cfg'): Sections => {
  const sections = new Map<string, Map<string, string>>();
  let section: Map<string, string> | undefined;
  let last: string | undefined;
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    const body = line.replace(/(^|\s);.*$/, '').trimEnd();
    if (body.trim() === '' || body.trimStart().startsWith('#')) continue;
    const header = /^\[([^\]]+)\]/.exec(body)?.[1];
    if (header !== undefined) {
      section = sections.get(header) ?? new Map<string, string>();
      sections.set(header, section);
      last = undefined;
      continue;
    }
    const at = { file, line: index + 1, col: 1 };
    if (!section)
      throw new KplayError('E_USAGE', 'a setting appears before the first [section]', { at, hint: 'start the file with [defaults]' });
    const [, key, value] = /^([^\s=:#;][^=:]*?)\s*[=:]\s*(.*)$/.exec(body) ?? [];
    if (key !== undefined && value !== undefined) section.set((last = key.toLowerCase()), value);
    else if (last !== undefined && /^\s/.test(body)) section.set(last, `${section.get(last) ?? ''}\n${body.trim()}`);
    else throw new KplayError('E_USAGE', 'expected [section] or key = value', { at });
  }
  return sections;
};
