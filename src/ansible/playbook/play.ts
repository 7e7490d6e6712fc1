import { str } from '../value/repr.ts';
import { dirname } from 'node:path';
import type { Value } from '../value/value.ts';
import { type Compilation, type PlayDraft, type TaskContext, staticVars } from './compilation.ts';
import { Fields, asText, holdsTemplate, toBoolean, located, locatedList, scalarText } from './fields.ts';
import { didYouMean } from '../../model/text/nearest.ts';
import { pythonClass } from '../yaml/python-class.ts';
import { findFile } from './paths.ts';
import { rollingOf } from './rolling.ts';
import { compileRoleEntry } from './roles.ts';
import type { CompiledRole } from './roles.ts';
import { NO_KEYWORDS, checkKeywords, inheritKeywords, varsOf } from './inherit.ts';
import { handlerLists, taskList } from './tasks.ts';
import type { Located, Node, Play, Prompt, RawVars } from './types.ts';

/** What an import_playbook statement hands to the plays it brings. */
export interface PlaybookImport {
  readonly when: readonly Located[];
  readonly tags: readonly string[];
  readonly vars: RawVars;
}

/** One play of a playbook in `directory`. */
export const compilePlay = (fields: Fields, folder: string, imported: PlaybookImport, compilation: Compilation): Play => {
  const { diagnostics } = compilation;
  checkKeywords(fields, 'Play', diagnostics);
  const hosts = hostsOf(fields, compilation);
  const vars: RawVars = new Map([...varsOf(fields, 'Play', diagnostics), ...imported.vars]);
  const varsFiles = locatedList(fields.get('vars_files'));
  const draft: PlayDraft = { folder, vars: withFiles(vars, varsFiles, fields, folder, compilation), roles: [], handlers: [] };
  compilation.searchCollections(fields);
  const own = inheritKeywords(NO_KEYWORDS, fields, diagnostics);
  const strategy = strategyNamed(fields, draft, compilation);
  const keywords = {
    // This strategy is `linear` with the debugger.
    ...(strategy.value === 'debug' && { debugger: { value: 'on_failed', at: strategy.at } }),
    ...own,
    ...userOf(fields, compilation),
    tags: [...new Set([...imported.tags, ...own.tags])],
  };
  const context: TaskContext = {
    compilation, play: draft, keywords, notify: [], outerVars: [], includeParams: [], includedFrom: [], handlers: false, chain: [],
    dependents: [],
  }; // prettier-ignore
  const tasksContext = { ...context, keywords: { ...keywords, when: imported.when } };
  const roles = rolesOf(fields, tasksContext);
  draft.roles.unshift(...roles.map(({ role }) => role));
  const handlers = handlerLists(fields.get('handlers'), context);
  const list = (name: string): readonly Node[] => taskList(fields.get(name), name, tasksContext);
  const sections = [
    { name: 'pre_tasks', nodes: list('pre_tasks') },
    { name: 'tasks', nodes: [...roles.flatMap(({ nodes }) => nodes), ...list('tasks')] },
    { name: 'post_tasks', nodes: list('post_tasks') },
  ] as const;
  const rolling = rollingOf(fields, tasksContext);
  const varsPrompt = promptsOf(fields, compilation);
  return {
    at: fields.at,
    name: fields.text('name')?.value || locatedList(fields.get('hosts')).map(({ value }) => scalarText(value)).join(','),
    hosts,
    vars,
    varsFiles,
    varsPrompt,
    keywordVars: new Map([...staticVars(context), ...varsPrompt.map(prompt => [prompt.name, prompt.default ?? null] as const)]),
    folder,
    modulePath: compilation.modulePath,
    importWhen: imported.when,
    ...settings(fields),
    serial: locatedList(fields.get('serial')).map(({ value }) => value),
    strategy: strategy.value === 'free' || strategy.value === 'host_pinned' ? strategy.value : 'linear',
    ...(rolling && { rolling }),
    keywords,
    roles: draft.roles,
    sections,
    handlers: [...roles.flatMap(role => role.handlers), ...handlers, ...draft.handlers],
  }; // prettier-ignore
};

/** `user` is an old word for remote_user. */
const userOf = (fields: Fields, { diagnostics }: Compilation): { remoteUser?: Located } => {
  const user = fields.located('user');
  if (user && fields.has('remote_user')) {
    const message = "both 'user' and 'remote_user' are set for this play. The use of 'user' is deprecated, and should be removed";
    diagnostics.error('E_SYNTAX', user.at, message);
  }
  return user ? { remoteUser: user } : {};
};

const SETTINGS = {
  gather_facts: 'gatherFacts', gather_subset: 'gatherSubset', gather_timeout: 'gatherTimeout', fact_path: 'factPath',
  max_fail_percentage: 'maxFailPercentage', any_errors_fatal: 'anyErrorsFatal', force_handlers: 'forceHandlers', order: 'order',
} as const; // prettier-ignore
type Settings = Partial<Record<(typeof SETTINGS)[keyof typeof SETTINGS], Located>>;
const settings = (fields: Fields): Settings => {
  const found: Settings = {};
  for (const [keyword, property] of Object.entries(SETTINGS)) {
    const value = fields.located(keyword);
    if (value) found[property] = value;
  }
  return found;
};

const hostsOf = (fields: Fields, { diagnostics }: Compilation): Located => {
  const node = fields.get('hosts');
  if (!node) {
    diagnostics.error('E_SYNTAX', fields.at, "the field 'hosts' is required but was not set");
    return { value: [], at: fields.at };
  }
  const wrong = node.kind === 'sequence' ? node.items().find(item => asText(item.value) === undefined) : undefined;
  if (node.value === null || node.value === '' || (node.kind === 'sequence' && node.items().length === 0))
    diagnostics.error('E_SYNTAX', node.at, 'Hosts list cannot be empty. Please check your playbook');
  else if (wrong?.value === null)
    diagnostics.error('E_SYNTAX', wrong.at, "Hosts list cannot contain values of 'None'. Please check your playbook");
  else if (wrong) diagnostics.error('E_SYNTAX', wrong.at, `Hosts list contains an invalid host value: '${scalarText(wrong.value)}'`);
  else if (node.kind === 'mapping' || (node.kind === 'scalar' && asText(node.value) === undefined))
    diagnostics.error('E_SYNTAX', node.at, 'Hosts list must be a sequence or string. Please check your playbook.');
  return located(node);
};

export const STRATEGIES = ['linear', 'free', 'host_pinned', 'debug'];
const strategyNamed = (fields: Fields, { vars }: PlayDraft, { diagnostics, options }: Compilation): Located<string> => {
  const written = fields.text('strategy');
  const at = written?.at ?? fields.at;
  const rendered = written && (holdsTemplate(written.value) ? asText(tryRender(written.value, vars, options)) : written.value);
  if (written && rendered === undefined)
    diagnostics.warn('E_SYNTAX', at, `strategy ${written.value} cannot be evaluated before the run starts; the default strategy is used`);
  const isOmitted = rendered !== written?.value && rendered === tryRender('{{ omit }}', vars, options);
  const name = ((isOmitted ? undefined : rendered) ?? options.strategy ?? 'linear').replace(/^ansible\.builtin\./, '');
  if (rendered !== undefined && !isOmitted && !STRATEGIES.includes(name)) {
    const message = `Invalid play strategy specified: ${rendered}`;
    diagnostics[options.runsNothing ? 'warn' : 'error']('E_SYNTAX', at, message, didYouMean(name, STRATEGIES));
  }
  return { value: name, at };
};

const rolesOf = (fields: Fields, context: TaskContext): readonly CompiledRole[] => {
  const node = fields.get('roles');
  if (!node || node.value === null) return [];
  if (node.kind !== 'sequence') {
    const message = `A malformed role declaration was encountered.. ds (${str(node.value)}) should be a list but was a ${pythonClass(node.value)}`;
    context.compilation.diagnostics.error('E_SYNTAX', node.at, message);
    return [];
  }
  return node.items().flatMap(item => compileRoleEntry(item, context) ?? []);
};

/** The play's variables with those of its vars_files that can be read now; of a list of files in it, the first that is there. */
const withFiles = (vars: RawVars, files: readonly Located[], fields: Fields, folder: string, compilation: Compilation): RawVars => {
  const all = new Map(vars);
  for (const { value, at } of files) {
    const names = (Array.isArray(value) ? value : [value]).map(each => staticPath(each, all, compilation));
    const known = names.slice(0, names.includes(undefined) ? names.indexOf(undefined) : undefined).filter(name => name !== undefined);
    const found = known
      .map(name => findFile(name, 'vars', [dirname(fields.at.file)], folder, compilation.options.files).path)
      .find(path => path !== undefined);
    if (found === undefined && known.length === names.length)
      compilation.diagnostics.warn('E_FILE', at, `vars file ${known.join(', ')} was not found and is skipped, as in Ansible`);
    const root = found === undefined ? undefined : compilation.load(found, at);
    for (const entry of root?.entries() ?? []) all.set(scalarText(entry.key.value), entry.value.value);
  }
  return all;
};
/** Undefined when the name depends on a host. */
const staticPath = (value: Value, vars: RawVars, { options }: Compilation): string | undefined => {
  const text = asText(value);
  return text === undefined || !holdsTemplate(text) ? text : asText(tryRender(text, vars, options));
};
const tryRender = (text: string, vars: RawVars, { render }: Compilation['options']): Value | undefined => {
  try {
    return render(text, vars);
  } catch {
    // Ansible too leaves such a file for later: its name may come from a host's facts.
    return undefined;
  }
};

export const PROMPT_KEYS = ['name', 'prompt', 'default', 'private', 'confirm', 'encrypt', 'salt_size', 'salt', 'unsafe'];
const promptsOf = (fields: Fields, compilation: Compilation): readonly Prompt[] => {
  const node = fields.get('vars_prompt');
  if (!node || node.value === null) return [];
  const items = node.kind === 'sequence' ? node.items() : [node];
  return items.flatMap(item => promptOf(new Fields(item), compilation) ?? []);
};
const promptOf = (fields: Fields, { diagnostics }: Compilation): Prompt | undefined => {
  for (const key of fields.names())
    if (!PROMPT_KEYS.includes(key))
      diagnostics.error(
        'E_SYNTAX',
        fields.keyAt(key),
        `Invalid vars_prompt data structure, found unsupported key '${key}'`,
        didYouMean(key, PROMPT_KEYS),
      );
  const name = fields.text('name')?.value;
  if (name === undefined) return void diagnostics.error('E_SYNTAX', fields.at, "Invalid vars_prompt data structure, missing 'name' key");
  const [preset, encrypt, salt, size] = [
    fields.located('default'),
    fields.text('encrypt'),
    fields.text('salt'),
    fields.located('salt_size'),
  ];
  return {
    name,
    prompt: fields.text('prompt')?.value ?? name,
    private: toBoolean(fields.get('private')?.value, true),
    confirm: toBoolean(fields.get('confirm')?.value, false),
    unsafe: toBoolean(fields.get('unsafe')?.value, false),
    ...(preset ? { default: preset.value } : {}),
    ...(encrypt ? { encrypt: encrypt.value } : {}),
    ...(salt ? { salt: salt.value } : {}),
    ...(size ? { saltSize: Number(scalarText(size.value)) } : {}),
  };
};
