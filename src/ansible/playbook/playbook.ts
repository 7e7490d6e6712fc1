import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import type { Diagnostic } from '../../model/errors.ts';
import type { Source } from '../../model/source.ts';
import type { YamlNode } from '../yaml/node.ts';
import { pythonClass } from '../yaml/python-class.ts';
import { collectionPlaybooks } from './collection-playbook.ts';
import { Compilation, evaluateTextEarly } from './compilation.ts';
import type { TaskContext } from './compilation.ts';
import { checkPlays, checkTasks } from './check/index.ts';
import { asWarning } from './diagnostics.ts';
import { Fields, asText } from './fields.ts';
import { importRole, importTasks } from './imports.ts';
import type { CompileOptions } from './options.ts';
import { compilePlay } from './play.ts';
import type { PlaybookImport } from './play.ts';
import { NO_KEYWORDS, checkKeywords, inheritKeywords, varsOf } from './inherit.ts';
import { splitArguments } from '../value/text/split-arguments.ts';
import type { Play, Playbook } from './types.ts';

interface Compiled {
  readonly playbook: Playbook;
  /** Errors first; with an error among them nothing should be run. */
  readonly diagnostics: readonly Diagnostic[];
}

/** A playbook file with all it imports. Never throws for what a user wrote: everything is in the diagnostics. */
export const compilePlaybook = (file: string, options: CompileOptions): Compiled => {
  const compilation = new Compilation(options, { importTasks, importRole });
  const path = resolve(file);
  const plays = uncheckedPlays(path, compilation);
  checkPlays(plays, compilation);
  const loading = new Set(compilation.diagnostics.all());
  checkTasks(plays, compilation);
  const found = compilation.diagnostics.all().map(each => (options.runsNothing && !loading.has(each) ? asWarning(each) : each));
  return { playbook: { file: path, plays }, diagnostics: found.toSorted((left, right) => rank(left) - rank(right)) };
};
const rank = ({ severity }: Diagnostic): number => (severity === 'error' ? 0 : 1);

/** The plays as they are loaded, before anything is checked. */
export const uncheckedPlays = (path: string, compilation: Compilation): readonly Play[] =>
  playsOf(path, { file: path, line: 1, col: 1 }, { when: [], tags: [], vars: new Map() }, [], compilation);

const playsOf = (
  path: string,
  at: Source,
  imported: PlaybookImport,
  chain: readonly string[],
  compilation: Compilation,
): readonly Play[] => {
  const { diagnostics } = compilation;
  if (chain.includes(path)) {
    diagnostics.error('E_SYNTAX', at, `${path} imports itself`);
    return [];
  }
  if (!compilation.mayImport(path, chain.length, at)) return [];
  const root = compilation.load(path, at);
  if (!root) return [];
  compilation.addPlugins(dirname(path));
  if (root.value === null) diagnostics.error('E_SYNTAX', root.at, `Empty playbook, nothing to do: ${path}`);
  else if (root.kind !== 'sequence')
    diagnostics.error(
      'E_SYNTAX',
      root.at,
      `A playbook must be a list of plays, got a ${pythonClass(root.value).replace(/ansible.*Ansible(Mapping|Sequence)/, 'dict')} instead: ${path}`,
      'start each play with "- "',
    );
  else if (root.items().length === 0) diagnostics.error('E_SYNTAX', root.at, `A playbook must contain at least one play: ${path}`);
  return root.items().flatMap(entry => playOrImport(entry, path, imported, [...chain, path], compilation));
};

const IMPORTS = ['import_playbook', 'ansible.builtin.import_playbook', 'ansible.legacy.import_playbook'];

const playOrImport = (
  node: YamlNode,
  path: string,
  imported: PlaybookImport,
  chain: readonly string[],
  compilation: Compilation,
): readonly Play[] => {
  if (node.kind !== 'mapping') {
    compilation.diagnostics.error('E_SYNTAX', node.at, "playbook entries must be either valid plays or 'import_playbook' statements");
    return [];
  }
  const fields = new Fields(node);
  const keyword = IMPORTS.find(name => fields.has(name));
  if (keyword === undefined) return [compilePlay(fields, dirname(path), imported, compilation)];
  return importPlaybook(fields, keyword, path, imported, chain, compilation);
};

const importPlaybook = (
  fields: Fields,
  keyword: string,
  path: string,
  outer: PlaybookImport,
  chain: readonly string[],
  compilation: Compilation,
): readonly Play[] => {
  const { diagnostics } = compilation;
  checkKeywords(fields, 'PlaybookInclude', diagnostics, name => name === keyword);
  const vars = varsOf(fields, 'PlaybookInclude', diagnostics);
  const { when, tags } = inheritKeywords(NO_KEYWORDS, fields, diagnostics);
  const imported = { when: [...outer.when, ...when], tags: [...outer.tags, ...tags], vars: new Map([...vars, ...outer.vars]) };
  const file = importedFile(fields, keyword, dirname(path), imported, compilation);
  return file === undefined ? [] : playsOf(file.path, file.at, imported, chain, compilation);
};

const importedFile = (fields: Fields, keyword: string, folder: string, { vars }: PlaybookImport, compilation: Compilation) => {
  const { diagnostics, options } = compilation;
  const node = fields.get(keyword);
  const text = asText(node?.value);
  if (!node || text === undefined) {
    const message =
      node?.value === null ? 'playbook import parameter is missing' : 'playbook import parameter must be a string indicating a file path';
    return void diagnostics.error('E_SYNTAX', fields.keyAt(keyword), message);
  }
  const [first] = splitArguments(text) ?? [];
  if (first === undefined)
    return void diagnostics.error('E_SYNTAX', node.at, 'import_playbook statements must specify the file name to import');
  const name = evaluateTextEarly(first.trim(), node.at, emptyContext(folder, compilation), vars);
  if (name === undefined) return undefined;
  const inCollection = collectionPlaybooks(name, [join(folder, 'collections'), ...(options.collectionsPath ?? [])]);
  const path = inCollection.find(options.files.exists) ?? (isAbsolute(name) ? name : join(folder, name));
  if (options.files.exists(path)) return { path, at: node.at };
  return void diagnostics.error(
    'E_FILE',
    node.at,
    `Could not find or access '${basename(name)}' on the Ansible Controller.`,
    `searched: ${path}`,
  );
};

/** Outside of any play: nothing is inherited, nothing defined. */
const emptyContext = (folder: string, compilation: Compilation): TaskContext => ({
  compilation,
  play: { folder, vars: new Map(), roles: [], handlers: [] },
  keywords: NO_KEYWORDS,
  notify: [],
  outerVars: [],
  includeParams: [],
  includedFrom: [],
  handlers: false,
  chain: [],
  dependents: [],
});
