import { once } from 'node:events';
import { createConnection, type Socket } from 'node:net';
import { join } from 'node:path';
import { reportRead } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import type { NamedArguments } from '../value/call.ts';
import { messageOf } from '../value/errors.ts';
import { markTainted, type Scope, ScopeDict } from '../value/scope.ts';
import type { Value } from '../value/value.ts';
import { LazyMappings, type MappingQuery } from './lazy-mappings.ts';
import type { InstalledAnsible } from './installation.ts';
import { PluginError } from './plugin-error.ts';
import { LineProcess } from './process.ts';
import { pack, unpack, type Wire, withoutUndecryptable } from './wire.ts';

export type PluginKind = 'filter' | 'test' | 'lookup';

export interface AnsibleCoreOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly installed: Pick<InstalledAnsible, 'python'>;
  /** Directories that hold `ansible_collections`, beside those where Ansible looks. */
  readonly collectionsPath?: readonly string[];
  /** Vault passwords by their labels. */
  readonly secrets?: readonly { readonly label: string; readonly password: Uint8Array }[];
  /** Those of `-e`, which inventory plugins see. */
  readonly extraVars?: () => Variables;
  /** Called once, before the process is started. */
  readonly onStart?: () => void;
}

/** A process that runs action plugins, one after the other, and what it says. */
export interface Worker {
  readonly socket: Socket;
  readonly lines: AsyncGenerator<string, void>;
}
type Variables = ReadonlyMap<string, Value>;

/** The inventory that plugins see. It is sent again when its revision has changed. */
export interface SharedInventory {
  revision(): number;
  describe(): Value;
}

export interface PluginCall {
  readonly args: readonly Value[];
  readonly named: NamedArguments;
  /** What the plugin may read. */
  readonly scope: Scope;
  /** A host had a part in the arguments: the plugin must not run them as templates. */
  readonly tainted: boolean;
}

type Answer = { readonly value: Wire } | { readonly error: string; readonly classes: readonly string[] } | MappingQuery;

const INSTALL = 'install it (pip install ansible), or set ansible_python in kplay.config.yaml to a Python interpreter that has it';

/**
 * The user's own ansible-core, which runs the plugins that are written in Python. Its process is started when something of it is first needed,
 * and answers while everything else waits, as templates do not know how to.
 */
export class AnsibleCore {
  readonly #options: AnsibleCoreOptions;
  #process: LineProcess | undefined;
  readonly #folders = new Set<string>();
  #directoriesKnown = 0;
  readonly #inventories = new Set<string>();
  readonly #found = new Map<string, string | null>();
  readonly #held = new LazyMappings();
  /** Those that are kept for the next items of loops, by what ends the loop. */
  readonly workers = new WeakMap<AbortSignal, Worker>();
  /** Where connections for action plugins are taken. */
  #socket: string | undefined;
  #inventory: { readonly shared: SharedInventory; sentRevision?: number } | undefined;
  constructor(options: AnsibleCoreOptions) {
    this.#options = options;
  }

  /** Adds a playbook's or role's directory, with its `filter_plugins` and the like, and its `collections`. */
  addFolder(folder: string): void {
    this.#folders.add(folder);
    for (const kind of ['filter', 'test', 'lookup', 'vars', 'inventory']) reportRead('tree', join(folder, `${kind}_plugins`));
  }

  shareInventory(shared: SharedInventory): void {
    this.#inventory = { shared };
  }

  /** The file that a plugin is in; undefined if there is no such plugin, or no ansible-core. */
  find(kind: PluginKind, name: string): string | undefined {
    if (this.#options.installed.python === undefined) return undefined;
    this.#start();
    const key = `${kind} ${name}`;
    let path = this.#found.get(key);
    if (path === undefined) {
      path = this.#exchange({ do: 'find', kind, name }) as string | null;
      this.#found.set(key, path);
      if (path?.startsWith('/')) reportRead('content', path);
    }
    return path ?? undefined;
  }
  /** What to do about a plugin that is nowhere. */
  hintFor(name: string): string | undefined {
    if (this.#options.installed.python === undefined)
      return `Python plugins require ansible-core, which is not installed on the controller: ${INSTALL}`;
    const [, collection] = /^(\w+\.\w+)\.\w/.exec(name) ?? [];
    return collection && `if the collection is missing: ansible-galaxy collection install ${collection}`;
  }

  /** What a plugin gives. Throws E_TEMPLATE with the plugin's own message, or E_UNDEFINED. */
  run(kind: PluginKind, name: string, { args, named, scope, tainted }: PluginCall): Value {
    this.#start();
    const before = this.#held.count;
    const wire = (value: Value): Wire => pack(value, this.#held.hold);
    try {
      const variables = this.#held.hold(new ScopeDict(scope));
      const given = { args: wire([...args]), named: wire(new Map(named)), tainted, variables };
      return this.#exchange({ do: kind === 'lookup' ? 'lookup' : 'call', kind, name, ...given }, scope);
    } finally {
      this.#held.forgetSince(before);
    }
  }

  /** What an inventory plugin makes of its file: `hosts` with their variables, and `groups`. It may use its cache the first time only. E_INVENTORY. */
  inventory(plugin: string, path: string): Value {
    const problem = (message: string, hint?: string): KplayError =>
      new KplayError('E_INVENTORY', `the inventory plugin "${plugin}": ${message}`, { hint });
    if (this.#options.installed.python === undefined)
      throw problem('it requires ansible-core, which is not installed on the controller', INSTALL);
    this.#startWithInventory();
    const cache = !this.#inventories.has(path);
    this.#inventories.add(path);
    try {
      return this.#exchange({ do: 'inventory', plugin, path, cache });
    } catch (error) {
      throw error instanceof KplayError ? problem(error.message, this.hintFor(plugin)) : error;
    }
  }

  /** What vars plugins say of a group or host: those that count before group_vars and host_vars, and those after. */
  variables(folder: string, kind: 'group_vars' | 'host_vars', name: string): { readonly before: Variables; readonly after: Variables } {
    this.#startWithInventory();
    const [before, after] = this.#exchange({ do: 'vars', folder, isHost: kind === 'host_vars', name }) as readonly Variables[] as readonly [
      Variables,
      Variables,
    ];
    return { before, after };
  }

  /** A new process that runs one action plugin, and ends with this connection. */
  async openWorker(): Promise<Socket> {
    if (this.#options.installed.python === undefined)
      throw new KplayError('E_STATE', 'action plugins require ansible-core, which is not installed on the controller', { hint: INSTALL });
    this.#startWithInventory();
    this.#socket ??= String(this.#exchange({ do: 'listen' }));
    const socket = createConnection(this.#socket);
    await once(socket, 'connect');
    return socket;
  }

  close(): void {
    this.#process?.close();
    this.#process = undefined;
    this.#socket = undefined;
    this.#inventory &&= { shared: this.#inventory.shared };
  }

  #startWithInventory(): void {
    this.#start();
    const inventory = this.#inventory;
    if (!inventory || inventory.sentRevision === inventory.shared.revision()) return;
    const wire = (value: Value): Wire => pack(withoutUndecryptable(value), this.#held.hold);
    this.#exchange({ do: 'share', inventory: wire(inventory.shared.describe()), extraVars: wire(new Map(this.#options.extraVars?.())) });
    inventory.sentRevision = inventory.shared.revision();
  }

  #start(): void {
    const { env, collectionsPath = [], secrets = [], onStart } = this.#options;
    const python = this.#options.installed.python;
    if (python !== undefined && !this.#process) {
      onStart?.();
      this.#process = new LineProcess(python, ['-u', join(import.meta.dirname, 'serve.py')], env);
      const passwords = secrets.map(({ label, password }) => [label, Buffer.from(password).toString('base64')]);
      try {
        this.#exchange({ do: 'start', collections: collectionsPath, secrets: passwords });
      } catch (error) {
        throw new KplayError('E_FILE', `${python} cannot load ansible-core: ${messageOf(error)}`, { hint: INSTALL, cause: error });
      }
    }
    if (this.#directoriesKnown === this.#folders.size) return;
    this.#exchange({ do: 'folders', folders: [...this.#folders] });
    this.#directoriesKnown = this.#folders.size;
    this.#found.clear();
  }

  /** One request and its answer, with all that is asked back in between. */
  #exchange(request: object, scope?: Scope): Value {
    const process = this.#process!;
    // Plugins mark single texts, templates all that is made with them.
    const unsafe =
      scope &&
      ((text: string): Value => {
        markTainted(scope);
        return text;
      });
    process.write(JSON.stringify(request));
    /** Thrown here while a plugin was waiting: the plugin knows its message only. */
    let cause: unknown;
    for (;;) {
      // serve.py wrote it.
      const answer = JSON.parse(process.read()) as Answer;
      if ('value' in answer) return unpack(answer.value, unsafe);
      if ('error' in answer) throw cause ?? new PluginError(answer.classes, answer.error);
      let reply: object;
      try {
        reply = this.#held.answer(answer, scope!);
      } catch (error) {
        cause = error;
        reply = { error: messageOf(error) };
      }
      process.write(JSON.stringify(reply));
    }
  }
}
