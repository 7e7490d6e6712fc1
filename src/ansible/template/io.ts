import type { Value } from '../value/value.ts';
import type { FileNames } from './file-variables.ts';

export type FileKind = 'file' | 'directory' | 'link' | 'other';

/** A GET that a template makes. */
export interface WebRequest {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
  /** Check the server's certificate. */
  readonly verify: boolean;
  /** Use the proxies that the environment names. */
  readonly proxy: boolean;
  /** The CA certificates to trust instead of the system's. */
  readonly caFile?: string | undefined;
  /** A Unix socket to connect to instead of the URL's host. */
  readonly socketPath?: string | undefined;
  /** An OpenSSL cipher list. */
  readonly ciphers?: string | undefined;
}
export interface WebResponse {
  readonly status: number;
  readonly reason: string;
  readonly location?: string;
  /** The WWW-Authenticate header. */
  readonly challenge?: string;
  readonly body: string;
}

/** All that templates can reach outside themselves. It is on the controller, and synchronous. */
export interface TemplateIo {
  /** Decrypted where Ansible Vault encrypted it. E_FILE when it cannot be read, E_VAULT when it cannot be decrypted. */
  readFile(path: string): Buffer;
  /** Whether Ansible Vault encrypted it. E_FILE. */
  isVaulted(path: string): boolean;
  /** Replaces a file, readable by its owner alone (the password lookup keeps what it made up). */
  writeSecret(path: string, text: string): void;
  /** Undefined when nothing is there; `follow` looks through links. */
  kind(path: string, follow: boolean): FileKind | undefined;
  /** Whether a file system is mounted there. */
  isMount(path: string): boolean;
  /** Links resolved; a path that does not exist comes back made absolute. */
  realPath(path: string): string;
  /** Paths that match a shell pattern, in the directory's order. */
  glob(pattern: string): readonly string[];
  /** What a template file may ask about itself: `ansible_managed`, `template_path` … */
  aboutFile(path: string, names: FileNames): ReadonlyMap<string, Value>;
  env(name: string): string | undefined;
  now(): Date;
  /** Runs a command in the controller's shell and gives its stdout; E_TEMPLATE, which names the lookup, when it fails. */
  pipe(command: string, directory: string, lookup: string): string;
  /** Asks a web server; E_TEMPLATE when it does not answer. */
  fetch(request: WebRequest): WebResponse;
  /** At least 0, below 1; good enough for secrets. */
  random(): number;
  /** One YAML document as Ansible reads it, positions and tags gone; E_YAML. */
  parseYaml(text: string): Value;
  /** All documents of a YAML stream. */
  parseYamlAll(text: string): readonly Value[];
  /** Names of the hosts that inventory patterns match. */
  hostNames(patterns: readonly string[]): readonly string[];
}

/** A task's template was evaluated ahead of its turn, and needs something impure. The engine then gives up the guess; it is no error of the user's. */
export class SpeculationRejected extends Error {
  override readonly name = 'SpeculationRejected';
  constructor(what: string) {
    super(`${what} cannot be evaluated during look-ahead`);
  }
}
