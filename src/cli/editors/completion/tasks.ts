import { KplayError } from '../../../model/errors.ts';
import { fileAt } from '../../../model/files/file-at.ts';
import { Compilation } from '../../../ansible/playbook/compilation.ts';
import { asText, isTemplate } from '../../../ansible/playbook/fields.ts';
import { importRole, importTasks } from '../../../ansible/playbook/imports.ts';
import { compileInclude } from '../../../ansible/playbook/include.ts';
import { isStatement } from '../../../ansible/playbook/modules.ts';
import { type CompileOptions, diskFiles } from '../../../ansible/playbook/options.ts';
import { findIncludedTasks } from '../../../ansible/playbook/paths.ts';
import { uncheckedPlays } from '../../../ansible/playbook/playbook.ts';
import { everyTask, tasksOf } from '../../../ansible/playbook/select.ts';
import type { Node, Play, Task } from '../../../ansible/playbook/types.ts';
import { catalog } from '../../../tasks/index.ts';
import { galaxyPaths, merge } from '../../../app/settings/settings.ts';
import type { Project } from './project.ts';

/** The tasks of playbooks and their includes. Includes with templated names, and files that do not compile, are skipped. */
export const tasksIn = (playbooks: readonly string[], project: Project): readonly Task[] => {
  const compilation = new Compilation(withoutTemplates(project), { importTasks, importRole });
  const seen = new Set<string>();
  const withIncluded = (tasks: readonly Task[], play: Play): readonly Task[] =>
    tasks.flatMap(task => [task, ...withIncluded(tasksOf(included(task, play, compilation, seen)), play)]);
  return playbooks
    .flatMap(file => uncheckedPlays(file, compilation))
    .flatMap(play => withIncluded(everyTask([play]), play))
    .filter(({ implicit }) => !implicit);
};

/** Each include is followed once: files may include each other. */
const included = (task: Task, play: Play, compilation: Compilation, seen: Set<string>): readonly Node[] => {
  const { options } = compilation;
  const { actionAsWritten, at } = task;
  const place = `${at.file}:${at.line}:${at.col}`;
  if (!isStatement(actionAsWritten, 'include_tasks', 'include_role') || seen.has(place)) return [];
  seen.add(place);
  const args = new Map([...task.args].map(([name, { value }]) => [name, value]));
  const include = { task, play, handler: false, args, vars: new Map() };
  if (isStatement(actionAsWritten, 'include_role')) return compileInclude(include, options, compilation).nodes;
  const name = asText(args.get('_raw_params'));
  const file = name === undefined || isTemplate(name) ? undefined : findIncludedTasks(task, name, false, play.folder, options.files).path;
  return file === undefined ? [] : compileInclude({ ...include, file }, options, compilation).nodes;
};

const withoutTemplates = ({ flags, config }: Project): CompileOptions => ({
  ...galaxyPaths(merge(flags, config)),
  catalog: catalog(),
  inspector: { inspect: () => ({ names: [], required: [], impure: false }), addPlugins: () => undefined, hasLookup: () => true },
  // Reading a pipe or a terminal would block.
  files: { ...diskFiles, read: path => (fileAt(path)?.isFile() ? diskFiles.read(path) : '') },
  isDefined: () => true,
  render: text => {
    if (isTemplate(text)) throw new KplayError('E_TEMPLATE', 'completion evaluates no template');
    return text;
  },
});
