import type { HostState } from './host-state.ts';

/**
 * The host lists behind a play's magic variables. Thousands of scopes read them, so they are recomputed only when a host leaves or returns.
 */
export class HostList {
  readonly all: readonly string[];
  readonly #hosts: readonly HostState[];
  #version: number | undefined;
  #present: readonly string[] = [];
  #failed: readonly string[] = [];
  constructor(hosts: readonly HostState[]) {
    this.#hosts = hosts;
    this.all = hosts.map(({ name }) => name);
  }

  /** The hosts that are still in the play. */
  get present(): readonly string[] {
    this.#call();
    return this.#present;
  }
  get failed(): readonly string[] {
    this.#call();
    return this.#failed;
  }

  #call(): void {
    const version = this.#hosts[0]?.membership.version;
    if (version === this.#version) return;
    this.#version = version;
    this.#present = this.#hosts.filter(({ left }) => !left).map(({ name }) => name);
    this.#failed = this.#hosts.filter(({ failed }) => failed).map(({ name }) => name);
  }
}
