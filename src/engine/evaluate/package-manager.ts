import type { Task } from '../../ansible/playbook/types.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { Catalog } from '../../model/catalog.ts';
import { KplayError } from '../../model/errors.ts';
import type { Templating } from './templating.ts';

const NAMES: readonly string[] = ['package', 'ansible.builtin.package', 'ansible.legacy.package'];

/**
 * Replaces `package` with the module of the package manager named by `use`, by `ansible_package_use` or by the host's facts, in that order.
 * Without facts, the `package` module detects the manager itself.
 */
export const withPackageManager = (task: Task, scope: Scope, templar: Templating, catalog: Catalog): Task => {
  if (!NAMES.includes(task.action)) return task;
  const use = templar.resolve(task.args.get('use')?.value ?? 'auto', scope, task.at);
  const chosen = use === 'auto' || use === scope.lookup('omit') ? scope.lookup('ansible_package_use') : use;
  const facts = task.delegateTo === undefined ? toPlain(scope.lookup('ansible_facts') ?? new Map()) : {};
  const manager = String(chosen ?? (facts as { pkg_mgr?: string }).pkg_mgr ?? 'auto');
  if (manager === 'auto' || manager === 'apt') return task;
  if (!catalog.get(manager)) {
    if (chosen === undefined) return task;
    throw new KplayError('E_ARGS', `Could not find a matching action for the "${manager}" package manager.`, { at: task.at });
  }
  return { ...task, action: manager, args: new Map([...task.args].filter(([name]) => name !== 'use')) };
};
