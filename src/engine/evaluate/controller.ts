import { dirname, isAbsolute, join } from 'node:path';
import { extendError, KplayError } from '../../model/errors.ts';
import type { Controller, TemplateOptions } from '../../model/module.ts';
import type { Files } from '../../ansible/playbook/options.ts';
import { findFile } from '../../ansible/playbook/paths.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import type { Vault } from '../../ansible/vault/vault.ts';
import type { ContentCache } from '../remote/content-cache.ts';
import type { Templating } from './templating.ts';
import type { Scope } from '../../ansible/value/scope.ts';

export interface ControllerServices {
  readonly templar: Templating;
  readonly files: Files;
  readonly vault: Vault;
  /** The play's directory. */
  readonly folder: string;
  /** The cache behind `Controller.once`. */
  readonly madeOnce: Map<string, Promise<unknown>>;
  readonly contents: ContentCache;
}

/** Adds the `msg` of Ansible's template module, which starts with the name of the Python exception. */
const asException = (error: unknown): unknown => {
  if (!(error instanceof KplayError)) return error;
  const { code, message, fields } = error;
  const [uncaught] = /[^\n]*$/.exec(String(fields?.['exception'] ?? '')) ?? [];
  const lead = code === 'E_UNDEFINED' ? 'AnsibleUndefinedVariable: ' : 'AnsibleError: ';
  const text = code === 'E_SYNTAX' ? `template error while templating string: ${message}` : message;
  return extendError(error, { fields: { ...fields, msg: uncaught || lead + text } });
};

/** What a module may use on the controller, for one task and one scope. */
export const controllerFor = (
  task: Task,
  scope: Scope,
  { templar, files, vault, folder, madeOnce, contents }: ControllerServices,
  mode: { readonly check: boolean; readonly diff: boolean },
): Controller => ({
  ...mode,
  shared: contents.shared,
  decrypt: (encrypted, path) => vault.decrypt(encrypted, path),
  find(name, kind) {
    const { path: found, tried } = findFile(name, kind, task.folders, folder, files);
    if (found !== undefined) return found;
    const searched = isAbsolute(name) ? '' : `\nSearched in:\n\t${tried.join('\n\t')}`;
    const msg = `Could not find or access '${name}'${searched} on the Ansible Controller.\nIf you are using a module and expect the file to exist on the remote, see the remote_src option`;
    throw new KplayError('E_FILE', `Could not find or access '${name}' on the controller`, {
      at: task.at,
      hint: `put the file in one of the searched directories, or use an absolute path`,
      fields: { msg },
    });
  },
  render: async (path: string, options: TemplateOptions) => {
    const folders = [dirname(path), ...[...task.folders, folder].flatMap(base => [join(base, 'templates'), base])];
    try {
      return templar.renderFile(path, scope, folders, options);
    } catch (error) {
      throw asException(error);
    }
  },
  once<T>(key: string, make: () => Promise<T>): Promise<T> {
    const known = madeOnce.get(key) as Promise<T> | undefined;
    if (known) return known;
    const making = make();
    madeOnce.set(key, making);
    making.catch(() => madeOnce.delete(key));
    return making;
  },
});
