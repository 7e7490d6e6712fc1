import { extname, join, relative, resolve } from 'node:path';
import * as z from 'zod';
import { readdirSync } from '../../model/files/reads.ts';
import { extendError, KplayError } from '../../model/errors.ts';
import { fileAt, isFolder } from '../../model/files/file-at.ts';
import { isFields, mergedFields } from '../../model/json.ts';
import type { ActionContext, Fields } from '../../model/module.ts';
import { type PythonRegex, pythonRegex } from '../../ansible/value/text/python-regex.ts';
import { argsOf, bool, int, list, optional, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';
import { isVaultedFile } from '../files/content-source.ts';

const args = argsOf(() => ({
  file: optional(str).describe("Variables file. kplay searches the role's vars/ directory and the playbook's directory."),
  dir: optional(str).describe('Directory whose files are loaded in alphabetical order.'),
  name: optional(str).describe('Put the variables into a dictionary of this name.'),
  hash_behaviour: optional(z.enum(['replace', 'merge'])).describe('`merge` merges dictionaries with existing variables of the same name.'),
  depth: int.default(0).describe('Maximum depth in `dir`; 0 is unlimited.'),
  files_matching: optional(str).describe('Load only files in `dir` whose names match this regular expression.'),
  ignore_files: z
    .union([z.string().transform(text => text.split(/[\s,]+/).filter(Boolean)), z.null().transform(() => []), list])
    .default([])
    .describe('Files in `dir` to ignore, as regular expressions that match the end of the name.'),
  extensions: list.default(['yaml', 'yml', 'json']).describe('File extensions to load from `dir`.'),
  ignore_unknown_extensions: bool.default(false).describe('Ignore files with other extensions instead of failing.'),
}));
type Args = z.output<typeof args>;

/** What Ansible tells as `message`, without a `msg`, and not as an error of the task. */
class Refused extends Error {}

/** https://docs.ansible.com/ansible/latest/collections/ansible/builtin/include_vars_module.html */
export const includeVars = defineAction({
  name: 'include_vars',
  summary: 'Load variables from files for this host, for the rest of the run.',
  args,
  endsPrefetch: true,
  freeForm: 'file',
  facts: 'include_vars',
  async run(params, context) {
    if (params.file !== undefined && params.dir !== undefined)
      throw new KplayError('E_ARGS', 'You are mixing file only and dir only arguments, these are incompatible');
    const files: string[] = [];
    try {
      const found = Object.assign({}, ...filesOf(params, context).map(file => read(file, files, context))) as Fields;
      const vars = !params.name ? found : { [params.name]: found };
      return {
        ansible_facts: params.hash_behaviour === 'merge' ? added(vars, context) : vars,
        ansible_included_var_files: files,
        ...((await Promise.all(files.map(isVaultedFile))).includes(true) && { _ansible_no_log: true }),
      };
    } catch (error) {
      const fields = { ansible_facts: !params.name ? {} : { [params.name]: {} }, ansible_included_var_files: files };
      if (error instanceof Refused) return { failed: true, message: error.message, ...fields };
      throw error instanceof KplayError ? extendError(error, { fields: { ...error.fields, message: error.message, ...fields } }) : error;
    }
  },
});

const filesOf = (params: Args, context: ActionContext): readonly string[] => {
  if (params.dir !== undefined) return filesIn(directoryOf(params.dir, context), params);
  // Free-form text may be folded, with a line break at its end.
  const name = (params.file ?? '').replace(/\n+$/, '');
  if (name === '') throw new Refused('Could not find file on the Ansible Controller.');
  try {
    return [context.find(name, 'vars')];
  } catch (error) {
    if (error instanceof KplayError && error.code === 'E_FILE') throw new Refused(String(error.fields?.['msg'] ?? error.message));
    throw error;
  }
};

const read = (file: string, done: string[], context: ActionContext): Fields => {
  const vars = context.readVars(file);
  done.push(file);
  return vars;
};

/** A role's directories are below its `vars`. */
const directoryOf = (dir: string, context: ActionContext): string => {
  const role = context.variable('role_path');
  const path = typeof role === 'string' ? resolve(role, dir.split('/')[0] === 'vars' ? '' : 'vars', dir) : whereFound(dir, context);
  const node = fileAt(path);
  if (!node) throw new Refused(`${path} directory does not exist`);
  if (!node.isDirectory()) throw new Refused(`${path} is not a directory`);
  return path;
};
const whereFound = (dir: string, context: ActionContext): string => {
  try {
    return context.find(dir, 'vars');
  } catch (error) {
    if (error instanceof KplayError && error.code === 'E_FILE') return dir;
    throw error;
  }
};

const filesIn = (dir: string, params: Args): readonly string[] => {
  const matching = params.files_matching === undefined ? undefined : pattern(params.files_matching);
  const ignored = params.ignore_files.map(name => pattern(`${name}$`));
  const names = (directory: string): readonly string[] => readdirSync(directory).toSorted();
  const directories = (directory: string): readonly string[] => [
    directory,
    ...names(directory)
      .map(name => join(directory, name))
      .filter(isFolder)
      .flatMap(directories),
  ];
  const isNear = (directory: string): boolean =>
    params.depth === 0 || relative(dir, directory).split('/').filter(Boolean).length + 1 <= params.depth;
  return directories(dir)
    .toSorted()
    .filter(isNear)
    .flatMap(directory =>
      names(directory)
        .filter(name => (matching?.test(name) ?? true) && !ignored.some(each => each.test(name)))
        .map(name => join(directory, name))
        .filter(path => !isFolder(path) && isVarsFile(path, params)),
    );
};
const pattern = (source: string): PythonRegex => {
  try {
    return pythonRegex(source);
  } catch (cause) {
    throw new KplayError('E_ARGS', `Invalid regular expression: ${source}`, { cause });
  }
};
const isVarsFile = (path: string, { extensions, ignore_unknown_extensions: passesOver }: Args): boolean => {
  if (extensions.includes(extname(path).slice(1))) return true;
  if (passesOver) return false;
  throw new Refused(`${path} does not have a valid extension: ${extensions.join(', ')}`);
};

/** Each variable must be a dictionary, and be there already. */
const added = (vars: Fields, context: ActionContext): Fields =>
  Object.fromEntries(
    Object.entries(vars).map(([name, value]) => {
      const before = context.variable(name);
      if (isFields(before) && isFields(value)) return [name, mergedFields(before, value)];
      throw new KplayError('E_ARGS', `failed to combine variables, expected dicts: the old or the new value of ${name} is not a dict`);
    }),
  );
