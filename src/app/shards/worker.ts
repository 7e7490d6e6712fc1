import { controllerTaskInShards } from '../../engine/shard.ts';
import type { InterceptedOptions } from '../../engine/task/interceptor.ts';
import { type Diagnostic, KplayError } from '../../model/errors.ts';
import type { Address } from '../../model/session.ts';
import { ControllerClient } from './controller-client.ts';
import { type FromShard, type ToShard, MessageStream } from './protocol.ts';
import { Vault } from '../../ansible/vault/vault.ts';
import { realClock } from '../clock.ts';
import type { Io } from '../io.ts';
import { asKplayError, exitCodeOf } from '../errors.ts';
import { runPlaybooks } from '../run/playbooks.ts';
import { openSecrets } from '../settings/secrets.ts';
import type { System } from '../system.ts';
import { inventoryDigest, type Assignment } from './assignment.ts';

/** `kplay __shard`: what runs in a pod of `--shards`, with the controller at the other end of stdin and stdout. */
export const serveAsShard = async ({ stdout, version }: System): Promise<number> => {
  using channel = new MessageStream<FromShard, ToShard>(process.stdin, stdout, realClock);
  const client = new ControllerClient<Assignment>(channel);
  try {
    const assignment = await client.assignment;
    if (assignment) channel.send({ type: 'end', exitCode: await runAssignment(assignment, client, channel, version) });
  } catch (thrown) {
    const error = asKplayError(thrown);
    const { code, message, at, detail = (error.cause as Error | undefined)?.message, hint } = error;
    channel.send({ type: 'end', exitCode: exitCodeOf(error), error: { code, message, at, detail, hint } });
  } finally {
    process.stdin.destroy();
  }
  // The controller reports failed hosts. They must not fail the Job.
  return 0;
};

const runAssignment = (
  assignment: Assignment,
  client: ControllerClient<Assignment>,
  channel: MessageStream<FromShard, ToShard>,
  version: string,
): Promise<number> => {
  const { settings, vaultPasswords, resultsUnread } = assignment;
  process.chdir(assignment.cwd);
  Object.assign(process.env, assignment.env);
  const passwords = vaultPasswords.map(({ label, base64 }) => ({ label, password: Buffer.from(base64, 'base64') }));
  const vault = new Vault(passwords, { match: settings.vaultIdMatch ?? false });
  vault.watch(opened => channel.send({ type: 'decrypted', opened }));
  const secrets = openSecrets({ ...settings, vault });
  // The controller writes the reports and already has the given secrets. Every other secret is sent before the first event that contains
  // it.
  secrets.watch(added => added.origin !== 'given' && channel.send({ type: 'secret', ...added }));
  // The controller has already printed the warnings that precede the run.
  let hasStarted = false;
  const emit: Io['emit'] = event => {
    if ((hasStarted ||= event.type === 'run-start')) channel.send({ type: 'event', event });
  };
  const oversee = (options: InterceptedOptions): InterceptedOptions => {
    if (inventoryDigest(options.project.inventory) !== assignment.inventoryDigest)
      throw new KplayError(
        'E_INVENTORY',
        `shard ${assignment.index} found different hosts or groups in the inventory than the controller`,
        {
          hint: MISSING_FILE_HINT,
        },
      );
    return { ...options, shard: client.shardOf(assignment), connection: { ...options.connection, fence } };
  };
  const terminal = { stdin: false, stderr: false, ask: () => Promise.reject(new KplayError('E_USAGE', 'a shard cannot prompt for input')) };
  const io: Io = { emit, resultsUnread, signal: client.signal, write: () => undefined, diagnose, terminal, version };
  return runPlaybooks({ ...settings, vault, secrets, oversee }, io);
};

const MISSING_FILE_HINT = 'files outside the project are not copied to the pods: add them with --shard-with';

const diagnose = (diagnostics: readonly Diagnostic[]): void => {
  const first = diagnostics.find(({ severity }) => severity === 'error');
  if (first) throw new KplayError(first.code, first.message, { at: first.at, hint: MISSING_FILE_HINT });
};

const fence = (address: Address): Address => {
  if (address.connection === 'local') throw controllerTaskInShards();
  return address;
};
