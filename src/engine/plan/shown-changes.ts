import { str } from '../../ansible/value/repr.ts';
import { isThirdParty } from '../../model/catalog.ts';
import type { Change, Plain } from '../../model/module.ts';
import type { PlannedChange } from '../../model/plan.ts';
import { isHidden } from '../result/result.ts';
import { keywordsOf } from '../state/task-on-host.ts';
import type { ModuleExecution } from '../task/execution.ts';
import type { DryRun } from './dry-run-result.ts';
import { destinationOf, writesFiles } from './effects.ts';

/** Keys and modules whose values are names and versions. Any other text may be derived from a secret. */
const PLAIN_KEYS: ReadonlySet<string> = new Set([
  'state', 'mode', 'owner', 'group', 'groups', 'src', 'shell', 'home', 'image', 'commit', 'policy', 'role', 'taints',
]); // prettier-ignore
const PLAIN_MODULES: ReadonlySet<string> = new Set(['apt', 'dpkg_selections', 'hostname', 'sysctl', 'timezone', 'alternatives', 'group']);
/** Commands and requests are shown as written, with their templates. */
const RUNS: ReadonlySet<string> = new Set(['command', 'script', 'request', 'wait']);
const WRITTEN = ['_raw_params', 'cmd', 'argv', 'url', 'path', 'port'];

/** The changes of a dry run as the plan shows them. */
export const shownChanges = (execution: ModuleExecution, { changes, result }: DryRun, diff: boolean): readonly PlannedChange[] => {
  const { context, module, args } = execution;
  if (changes.length === 0) return [];
  const keywords = keywordsOf(execution);
  if (isHidden(result) || keywords.flag('noLog', context.config.noLog)) return [{ key: 'no_log' }];
  const showsAll = diff && keywords.flag('diff', true);
  const { dest } = result.fields;
  const own = writesFiles(module) ? (typeof dest === 'string' ? dest : destinationOf(args, module)) : nameIn(args['name'], changes);
  return changes.map(({ path = own, key, before, after }) => {
    const named = { ...(path !== undefined && { path }), key: key === 'sha256' ? 'content' : key };
    const isPlain = PLAIN_KEYS.has(key) || PLAIN_MODULES.has(module.name) || [before, after].every(isNoText);
    if (isThirdParty(module) && key !== 'content') return { ...named, key: 'changed' };
    if (key === 'sha256' || key === 'update_cache') return named;
    if (isPlain) return { ...named, before, after };
    return { ...named, ...(RUNS.has(key) && { after: asWritten(execution) }), ...(showsAll && { diff: { before, after } }) };
  });
};

/** The name of the service, user or container, unless it is already a change's key. */
const nameIn = (name: unknown, changes: readonly Change[]): string | undefined =>
  typeof name === 'string' && !changes.some(({ key }) => key === name) ? name : undefined;
const isNoText = (value: Plain): boolean => value === null || typeof value === 'boolean';

const asWritten = ({ task }: ModuleExecution): string => {
  const value = WRITTEN.map(name => task.args.get(name)?.value).find(one => one !== undefined) ?? task.action;
  return (Array.isArray(value) ? value.map(str).join(' ') : str(value)).trim();
};
