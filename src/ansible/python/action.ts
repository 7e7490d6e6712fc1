import { writeFile } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { createReadStream, existsSync, readFileSync, statSync } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import { parsePlain } from '../../model/json.ts';
import type { Fields, Input, Output, Step } from '../../model/module.ts';
import type { ActionPlugin, ThirdPartyModule, ThirdPartyResult, ActionPluginTask } from '../../model/third-party.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { messageOf } from '../value/errors.ts';
import { type Scope, ScopeDict } from '../value/scope.ts';
import type { Value } from '../value/value.ts';
import type { AnsibleCore, Worker } from './ansible-core.ts';
import type { FoundAction } from './finder.ts';
import { LazyMappings, type MappingQuery } from './lazy-mappings.ts';
import { foreignInfo } from './info.ts';
import { changesIn } from './module-output.ts';
import { pack, unpack, type Wire } from './wire.ts';

/** A module by its full name and file. */
type FindModule = (name: string, file: string) => ThirdPartyModule;

/** What kplay_actions.py says while a plugin runs. */
type Message =
  | Ending
  | MappingQuery
  | { readonly run: string; readonly become: boolean; readonly folder?: string | null; readonly input?: string }
  | { readonly put: string; readonly to: string }
  | { readonly fetch: string; readonly to: string }
  | { readonly reset: true }
  | ModuleCall;
interface Ending {
  /** JSON. */
  readonly result: string;
  readonly how: NonNullable<ThirdPartyResult['how']>;
}
interface ModuleCall {
  readonly module: { readonly name: string; readonly file: string };
  /** JSON, as Python writes it. */
  readonly args: string;
  readonly environment: Wire;
  readonly become: boolean;
  readonly check: boolean;
  readonly diff: boolean;
  readonly async: boolean;
}

/** An action plugin, run by the user's own ansible-core here on the controller. */
export const foreignAction = (
  found: FoundAction,
  core: AnsibleCore,
  searched: () => readonly string[],
  findModule: FindModule,
): ActionPlugin => ({
  kind: 'action-plugin',
  ...foreignInfo(found.name),
  ...(existsSync(found.action) && /^\s*BYPASS_HOST_LOOP\s*=\s*True/m.test(readFileSync(found.action, 'utf8')) && { bypassHostLoop: true }),
  async run(task): Promise<ThirdPartyResult> {
    const { signal, loopEnds } = task;
    signal.throwIfAborted();
    const worker = (loopEnds && core.workers.get(loopEnds)) ?? workerOn(await core.openWorker());
    const end = (): void => void worker.socket.destroy();
    signal.addEventListener('abort', end, { once: true });
    if (loopEnds && !core.workers.has(loopEnds)) loopEnds.addEventListener('abort', end, { once: true });
    try {
      // It may have been while the process was started.
      signal.throwIfAborted();
      const { result: text, how } = await new Conversation(worker, task, findModule).ending(searched());
      const result = parsePlain(text) as Fields;
      if (loopEnds) core.workers.set(loopEnds, worker);
      else end();
      return { changes: changesIn(found.name.split('.').at(-1)!, result), result, how };
    } catch (error) {
      end();
      if (loopEnds) core.workers.delete(loopEnds);
      signal.throwIfAborted();
      throw error;
    } finally {
      signal.removeEventListener('abort', end);
    }
  },
});
const workerOn = (socket: Socket): Worker => ({ socket, lines: linesOf(socket) });

/** What a plugin asks for, and what it is answered. */
class Conversation {
  readonly #worker: Worker;
  readonly #task: ActionPluginTask;
  readonly #findModule: FindModule;
  readonly #held = new LazyMappings();
  constructor(worker: Worker, task: ActionPluginTask, findModule: FindModule) {
    this.#worker = worker;
    this.#task = task;
    this.#findModule = findModule;
  }

  async ending(collections: readonly string[]): Promise<Ending> {
    const { args, keywords, variables, delegated, isTainted, host, connection, isOurs, settings, passwords, folder, search, role } =
      this.#task;
    const wire = (value: unknown): Wire => pack(value as Value, this.#held.hold);
    this.#write({
      args: wire(args),
      task: wire(keywords),
      variables: this.#held.hold(new ScopeDict(variables as Scope)),
      ...(delegated !== undefined && { there: this.#held.hold(new ScopeDict(delegated as Scope)) }),
      tainted: isTainted,
      host,
      connection,
      wired: isOurs,
      settings,
      passwords,
      folder,
      search,
      role: role ?? null,
      collections,
    });
    const { lines } = this.#worker;
    for (let line = await lines.next(); line.done !== true; line = await lines.next()) {
      // kplay_actions.py wrote it.
      const message = JSON.parse(line.value) as Message;
      if ('result' in message) return message;
      this.#write(await this.#answer(message).catch(asReply));
    }
    throw new KplayError('E_ACT', "the action plugin's process exited unexpectedly");
  }
  #write(message: object): void {
    this.#worker.socket.write(`${JSON.stringify(message)}\n`);
  }

  async #answer(message: Exclude<Message, Ending>): Promise<object> {
    if ('ask' in message) return this.#held.answer(message, this.#task.variables as Scope);
    if ('module' in message) return this.#module(message);
    if ('put' in message) return this.#put(message.put, message.to);
    if ('fetch' in message) {
      const { stdout } = await this.#send({ script: sh`cat ${message.fetch}` });
      await writeFile(message.to, stdout);
      return {};
    }
    if ('reset' in message) return this.#task.reset().then(() => ({}));
    const { run, become, folder, input } = message;
    const script = folder == null ? run : sh`cd ${folder} || exit` + `\n${run}`;
    const step: Step = { script, exit: 'any', ...(input !== undefined && { stdin: Buffer.from(input, 'base64') }) };
    const { rc, stdout, stderr } = await this.#task.send(step, { becomes: become });
    return { rc, stdout: stdout.toString('base64'), stderr: stderr.toString('base64') };
  }
  async #module({ module: { name, file }, args, environment, become, check, diff, async: isAsync }: ModuleCall): Promise<object> {
    const as = { becomes: become, environment: unpack(environment) };
    const { variable, leave } = this.#task;
    const context = {
      check,
      diff,
      variable,
      isAsync,
      environment: JSON.stringify(environment),
      send: (step: Step) => this.#task.send(step, as),
    };
    const module = this.#findModule(name, file);
    const left = isAsync && !check && leave ? await leave(await module.job(args, context), as) : undefined;
    return { result: JSON.stringify(left ?? (await module.run(args, context)).result) };
  }
  async #put(from: string, to: string): Promise<object> {
    const stdin: Input = { sizeBytes: statSync(from).size, open: (start = 0) => createReadStream(from, { start }) };
    await this.#send({ script: sh`cat >${to}`, stdin });
    return {};
  }
  /** Files are moved by the user who logged in, as sftp does. */
  #send(step: Step): Promise<Output> {
    return this.#task.send(step, { becomes: false });
  }
}

const UNREACHABLE: readonly string[] = ['E_CONNECT', 'E_AUTH', 'E_HOST_KEY', 'E_LINK_LOST', 'E_ROUTE'];

/** A known error is the plugin's to deal with. */
const asReply = (error: unknown): object => {
  if (!(error instanceof KplayError) || ['E_INTERRUPTED', 'E_TIMEOUT'].includes(error.code)) throw error;
  return { error: messageOf(error), unreachable: UNREACHABLE.includes(error.code) };
};

async function* linesOf(socket: Socket): AsyncGenerator<string> {
  let parts: Buffer[] = [];
  for await (const chunk of socket as AsyncIterable<Buffer>) {
    let start = 0;
    for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, start)) {
      const line = Buffer.concat([...parts, chunk.subarray(start, end)]).toString();
      parts = [];
      start = end + 1;
      yield line;
    }
    parts.push(chunk.subarray(start));
  }
}
const NEWLINE = 10;
