import type { Become, Request, Response } from '../../model/session.ts';
import { STALE_STATUS } from '../shell/startup-files.ts';
import { runsUnknownCode } from './shell/become.ts';
import type { Shell } from './shell/shell.ts';

/** How often the steps of tasks have begun or ended, in all shells of a connection. */
export interface ChangeCounter {
  count: number;
}

/**
 * A shell that serves task after task for as long as a new one would be the same (docs/concepts/become.md). It is stale once
 *
 * - a file that was read at its start has changed, which the shell checks itself;
 * - any step has run, if a profile or a wrapper ran at its start, as those may read anything;
 * - a step has run in another shell, if its user cannot list /etc/sudoers.d.
 */
export class ReplaceableShell {
  readonly shell: Shell;
  readonly #become: Become | undefined;
  readonly #changes: ChangeCounter;
  /** The count of changes that are known to leave this shell as it is. */
  #harmlessChanges: number;
  /** A task keeps the shell that it began in, because its temporary files end with that shell. */
  readonly #tasks = new WeakSet<object>();
  readonly #locks = new Set<string>();

  constructor(shell: Shell, become: Become | undefined, changes: ChangeCounter) {
    this.shell = shell;
    this.#become = become;
    this.#changes = changes;
    this.#harmlessChanges = changes.count;
  }

  /** Resolves with undefined if the shell is stale; nothing has run then. `isReplacement`: it was started for this request. */
  async run(request: Request, isReplacement: boolean): Promise<Response | undefined> {
    const { task, lock, quiet, speculative } = request;
    const isFirst = speculative === true || lock?.isHeld === true || (task !== undefined && !this.#tasks.has(task));
    const mustBeCurrent = isFirst && !isReplacement && this.#locks.size === 0;
    if (mustBeCurrent && this.#mayHaveMissedChange()) return undefined;
    if (lock?.isHeld === true) this.#locks.add(lock.name);
    const isChange = task !== undefined && quiet !== true;
    if (isChange) this.#countChange();
    try {
      const response = await this.shell.run(request, mustBeCurrent);
      if (response.rc === STALE_STATUS) return undefined;
      if (task !== undefined) this.#tasks.add(task);
      return response;
    } finally {
      if (isChange) this.#countChange();
      if (lock?.isHeld === false) this.#locks.delete(lock.name);
    }
  }

  #countChange(): void {
    this.#changes.count += 1;
    if (this.#become === undefined || !runsUnknownCode(this.#become)) this.#harmlessChanges += 1;
  }

  #mayHaveMissedChange(): boolean {
    if (this.#become === undefined || this.#changes.count === this.#harmlessChanges) return false;
    return runsUnknownCode(this.#become) || !this.shell.ready.seesSudoers;
  }
}
