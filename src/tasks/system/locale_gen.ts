import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change } from '../../model/module.ts';
import { type Locale, locales } from '../../hosts/probes/system/locales.ts';
import { argsOf, choice, list } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { editOnly, type EditPlan, type EditSeen, editStep, observeEdit, planEdit } from '../edit/edit.ts';

const args = argsOf(() => ({
  name: list.describe('Locales, such as `de_DE.UTF-8`.'),
  state: choice('present', 'absent').default('present').describe('Whether the locales should be available.'),
}));
type Args = z.output<typeof args>;
const FILE = editOnly('/etc/locale.gen');

interface Seen {
  readonly file: EditSeen;
  readonly locales: readonly Locale[];
}
interface Plan {
  readonly file: EditPlan | undefined;
  readonly changes: readonly Change[];
}

/** The file with a line for each locale, which counts or is a comment. */
const edited = ({ name: names, state }: Args, seen: readonly Locale[], before: string): string => {
  const lines = before.split('\n');
  for (const [i, name] of names.entries()) {
    const isOf = (line: string): boolean => line.replace(/^#?\s*/, '').startsWith(`${name} `);
    const mark = state === 'present' ? '' : '# ';
    const charset = seen[i]?.charset;
    if (lines.some(isOf)) for (const [at, line] of lines.entries()) lines[at] = isOf(line) ? line.replace(/^#?\s*/, mark) : line;
    else if (state === 'present' && charset !== undefined) lines.splice(lines.at(-1) === '' ? -1 : lines.length, 0, `${name} ${charset}`);
  }
  return lines.join('\n');
};

/** community.general.locale_gen: locales of Debian and its kin. */
export const localeGen = defineModule<Seen, Plan>()({
  name: 'locale_gen',
  collections: ['community.general'],
  summary: 'Generate locales.',
  args,
  reach: 'host',
  observe: ({ name }) => ({ file: observeEdit(FILE), locales: name.map(subject => ({ kind: locales, subject })) }),
  analyze(params, { file: seen, locales: found }, mode) {
    if (seen.bytes === undefined) throw new KplayError('E_STATE', '/etc/locale.gen is missing. Is the package "locales" installed?');
    const unknown = params.name.filter((_, i) => found[i]?.charset === undefined && found[i]?.isGenerated !== true);
    if (unknown.length > 0)
      throw new KplayError('E_STATE', `The following locales you have entered are not available on your system: ${unknown.join(', ')}`, {
        hint: '/usr/share/i18n/SUPPORTED lists the available locales',
      });
    const isWanted = params.state === 'present';
    const changes = params.name.flatMap((key, i): Change[] =>
      found[i]?.isGenerated === isWanted ? [] : [{ key, before: isWanted ? 'absent' : 'present', after: params.state }],
    );
    if (changes.length === 0) return { file: undefined, changes };
    const file = planEdit(FILE, seen, before => ({ after: Buffer.from(edited(params, found, String(before))), msg: '' }), mode);
    return { file, changes: [...changes, ...file.changes.map(change => ({ path: FILE.path, ...change }))] };
  },
  act: (_params, { file: seen }, { file }) => [
    ...(file && file.changes.length > 0 ? [editStep(FILE, seen, file)] : []),
    { script: 'locale-gen' },
  ],
  result: ({ name }) => ({ name, mechanism: 'glibc', ubuntu_mode: false }),
});
