import { statSync } from '../../model/files/reads.ts';
import { controllerHost, controllerUser } from '../../model/identity.ts';
import type { TemplateOptions } from '../../model/module.ts';
import { DateTime } from '../value/datetime.ts';
import { strftimeAt } from '../value/time/strftime.ts';
import type { Value } from '../value/value.ts';

/** Owners of the controller's files: this user by name, others by number. Asked once, as it reads /etc/passwd. */
const ownerNames = (): ((uid: number) => string) => {
  let user: string | undefined;
  return uid => (uid === process.geteuid?.() ? (user ??= controllerUser()) : String(uid));
};

/** What a template file is called, and the file that it is for. */
export type FileNames = Pick<TemplateOptions, 'named' | 'destination'>;

const PARTS: Readonly<Record<string, string>> = { host: '{{ template_host }}', uid: '{{ template_uid }}', file: '{{ template_path }}' };

/**
 * What a template file may ask about itself (ansible/template, generate_ansible_template_vars); these beat all other variables. `managed`:
 * what `ansible_managed` says, which is a template itself.
 */
export const fileVariables = (managed = 'Ansible managed'): ((path: string, names: FileNames) => ReadonlyMap<string, Value>) => {
  const ownerOf = ownerNames();
  return (path, { named, destination }) => {
    const { uid, mtime } = statSync(path);
    // As in Python's str.format, a doubled brace is a brace.
    const said = managed.replace(/\{\{|\}\}|\{(host|uid|file)\}/g, (found, part?: string) =>
      part === undefined ? found.charAt(0) : (PARTS[part] ?? ''),
    );
    return new Map<string, Value>([
      ['ansible_managed', strftimeAt(said, mtime, false)],
      ['template_host', controllerHost()],
      ['template_mtime', DateTime.local(mtime)],
      ['template_run_date', DateTime.local(new Date())],
      ['template_uid', ownerOf(uid)],
      ['template_path', named ?? path],
      ['template_fullpath', path],
      ['template_destpath', destination ?? null],
    ]);
  };
};
