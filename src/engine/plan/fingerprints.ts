import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { findFile } from '../../ansible/playbook/paths.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import { repr } from '../../ansible/value/repr.ts';
import { PyObject } from '../../ansible/value/value.ts';
import { VaultedText } from '../../ansible/value/vaulted.ts';
import { content } from '../../hosts/probes/content.ts';
import { sha256 } from '../../hosts/probes/digest.ts';
import type { Stat } from '../../hosts/probes/stat.ts';
import { fileAt } from '../../model/files/file-at.ts';
import type { Fingerprint } from '../../model/plan.ts';
import { isUnknownValue } from '../evaluate/unknown-value.ts';
import { exportLines } from '../../hosts/shell/environment.ts';
import { placementOf, type TaskOnHost } from '../state/task-on-host.ts';
import type { ModuleExecution } from '../task/execution.ts';
import type { DryRun, ProbeResult } from './dry-run-result.ts';
import { destinationOf, destinationsIn, writesFiles } from './effects.ts';

/** Changes whose values are timestamps. */
const TIMESTAMPS: ReadonlySet<string> = new Set(['update_cache', 'atime']);
/** Task fields that describe its position or its context, not its definition. */
const NOT_WRITTEN: ReadonlySet<string> = new Set(['at', 'role', 'outerKeywords', 'outerVars', 'includeParams', 'folders', 'includedFrom']);
/** Variables that differ on every run, or contain all other variables. */
const NOT_PINNED: ReadonlySet<string> = new Set(['omit', 'vars', 'hostvars', 'ansible_verbosity', 'ansible_diff_mode', 'ansible_forks']);
const MAX_READ_BYTES = 1 << 20;

/** Computes the digests that a plan stores instead of contents and arguments, and that the run compares. */
export class Fingerprints {
  readonly #salt: string;
  constructor(salt: string) {
    this.#salt = salt;
  }

  ofTask(task: Task): string {
    return this.#digest(writtenText(task));
  }

  ofDryRun(execution: ModuleExecution, trial: DryRun): Fingerprint {
    const { changes, probeResults } = trial;
    const { module, args, item } = execution;
    // Third-party modules may describe the same change differently each time.
    const stable = module.kind === 'module' || module.kind === 'api' ? changes.filter(({ key }) => !TIMESTAMPS.has(key)) : [];
    return [
      item?.number ?? 0,
      this.#digest(
        textOf([
          module.name,
          args,
          placeOf(execution, trial),
          changes.length > 0,
          stable.map(({ path, key, after }) => [path, key, after]),
        ]),
      ),
      this.#digest(textOf([stable.map(({ before }) => before).filter(before => before !== null), filesIn(execution, probeResults)])),
    ];
  }

  /** For a task that cannot be evaluated yet: the files and variables that it names, and the state of its destination. */
  ofUnknown(subject: Omit<TaskOnHost, 'scope'>, there?: Stat): Fingerprint {
    const { variables, host, task } = subject;
    const scope = variables.scope(host, task).asWritten();
    const texts = [writtenText(task), ...filesNamedBy(subject)];
    const named = new Set(NOT_PINNED);
    // The list grows by the definitions of the names in it.
    for (const text of texts)
      for (const [name] of text.matchAll(/[A-Za-z_]\w*/g)) {
        if (named.has(name)) continue;
        named.add(name);
        try {
          const value = scope.lookup(name);
          if (value !== undefined) texts.push(textOf([name, value], key => key === 'atime'));
        } catch (error) {
          if (!isUnknownValue(error)) throw error;
        }
      }
    return [-1, this.#digest(textOf(texts)), this.#digest(textOf(there ? stampOf(there, true) : null))];
  }

  #digest(text: string): string {
    return createHmac('sha256', this.#salt).update(text).digest('base64url').slice(0, 16);
  }
}

/** Everything that identifies the files that an execution writes, including attributes that it does not change. */
export const filesIn = ({ module, args }: ModuleExecution, probeResults: readonly ProbeResult[]): string => {
  if (!writesFiles(module)) return '';
  const contents = probeResults.filter(({ kind }) => kind === content || kind === sha256).map(({ seen }) => seen);
  const isDated = (one: Stat): boolean => contents.length === 0 && (one.target?.type === 'file' || args['state'] === 'absent');
  return textOf([contents, destinationsIn(probeResults, destinationOf(args, module)).map(one => stampOf(one, isDated(one)))]);
};
const stampOf = ({ node, target, linkTo }: Stat, isDated: boolean): unknown =>
  [node, target].map(one => one && [one.type, one.bits, one.uid, one.gid, linkTo, isDated && [one.sizeBytes, one.mtime]]);

const placeOf = (execution: ModuleExecution, { where }: DryRun): unknown => {
  if (!where || execution.module.kind === 'action') return null;
  // The connection may have been opened under another name of the same machine.
  const { address, environment } = placementOf(execution);
  return [address.host, address.port, address.user, where.become?.user, exportLines(environment)];
};

const filesNamedBy = ({ context, variables, task }: Omit<TaskOnHost, 'scope'>): readonly string[] =>
  ['src', 'file', '_raw_params'].flatMap(argument => {
    const name = task.args.get(argument)?.value;
    if (typeof name !== 'string' || name.startsWith('/') || task.args.has('remote_src') || /[\s\0]/.test(name)) return [];
    const kind = SUBDIRECTORIES[task.action] ?? 'files';
    const { path } = findFile(name, kind, task.folders, variables.play.folder, context.project.files);
    const found = path === undefined ? undefined : fileAt(path);
    if (!found?.isFile()) return [];
    return found.size > MAX_READ_BYTES ? `${found.size} ${found.mtimeMs}` : readFileSync(path!, 'latin1');
  });
const SUBDIRECTORIES: Readonly<Record<string, 'templates' | 'tasks' | 'vars'>> = {
  template: 'templates',
  include_tasks: 'tasks',
  include_vars: 'vars',
};

export const writtenText = (task: Task): string => textOf(task, key => NOT_WRITTEN.has(key));
export const textOf = (of: unknown, leavesOut?: (key: string) => boolean): string =>
  JSON.stringify(of, function (this: Record<string, unknown>, key, value: unknown) {
    const given = this[key];
    if (leavesOut?.(key)) return undefined;
    if (Buffer.isBuffer(given)) return given.toString('base64');
    if (given instanceof Map) return [...given].filter(([name]) => !leavesOut?.(String(name)));
    if (given instanceof VaultedText) return given.ciphertext;
    return given instanceof PyObject || typeof given === 'bigint' ? repr(given) : value;
  });
