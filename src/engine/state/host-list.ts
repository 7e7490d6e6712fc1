import type { HostState } from './host-state.ts';

/** Names of a play's hosts, for its magic variables. Computed anew only when a host has left or come back, as thousands of scopes ask. */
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

  /** Those that have not left. */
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
