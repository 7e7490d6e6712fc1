import { onController } from '../../engine/shard.ts';
import type { OverseenOptions } from '../../engine/task/overseer.ts';
import { type Diagnostic, KplayError } from '../../model/errors.ts';
import type { Address } from '../../model/session.ts';
import { Member } from './controller-client.ts';
import { type FromShard, type ToShard, Wire } from './protocol.ts';
import { Vault } from '../../ansible/vault/vault.ts';
import { realClock } from '../clock.ts';
import type { Io } from '../io.ts';
import { asKplayError, exitCodeOf } from '../errors.ts';
import { runPlaybooks } from '../run/playbooks.ts';
import { openSecrets } from '../settings/secrets.ts';
import type { System } from '../system.ts';
import { membersOf, type Order } from './assignment.ts';

/** `kplay __shard`: what runs in a pod of `--shards`, with the controller at the other end of stdin and stdout. */
export const serveAsShard = async ({ stdout, version }: System): Promise<number> => {
  using wire = new Wire<FromShard, ToShard>(process.stdin, stdout, realClock);
  const member = new Member<Order>(wire);
  try {
    const order = await member.order;
    if (order) wire.send({ type: 'end', exitCode: await runOrder(order, member, wire, version) });
  } catch (thrown) {
    const error = asKplayError(thrown);
    const { code, message, at, detail = (error.cause as Error | undefined)?.message, hint } = error;
    wire.send({ type: 'end', exitCode: exitCodeOf(error), error: { code, message, at, detail, hint } });
  } finally {
    process.stdin.destroy();
  }
  // What has become of hosts is the controller's to tell, and no failure of the Job.
  return 0;
};

const runOrder = (order: Order, member: Member<Order>, wire: Wire<FromShard, ToShard>, version: string): Promise<number> => {
  const { settings, vaultPasswords, resultsUnread } = order;
  process.chdir(order.cwd);
  Object.assign(process.env, order.env);
  const passwords = vaultPasswords.map(({ label, base64 }) => ({ label, password: Buffer.from(base64, 'base64') }));
  const vault = new Vault(passwords, { match: settings.vaultIdMatch ?? false });
  vault.watch(opened => wire.send({ type: 'decrypted', opened }));
  const secrets = openSecrets({ ...settings, vault });
  // The controller writes the reports. It has what was given, and each secret reaches it before the first event that holds it.
  secrets.watch(added => added.origin !== 'given' && wire.send({ type: 'secret', ...added }));
  // What is said before the run, the controller has said itself.
  let hasBegun = false;
  const emit: Io['emit'] = event => {
    if ((hasBegun ||= event.type === 'run-start')) wire.send({ type: 'event', event });
  };
  const oversee = (options: OverseenOptions): OverseenOptions => {
    if (membersOf(options.inventory) !== order.members)
      throw new KplayError('E_INVENTORY', `shard ${order.index} reads other hosts or groups in the inventory than the controller`, {
        hint: LACKING,
      });
    return { ...options, shard: member.shardOf(order), connection: { ...options.connection, fence } };
  };
  const terminal = { stdin: false, stderr: false, ask: () => Promise.reject(new KplayError('E_USAGE', 'a shard can ask nobody')) };
  const io: Io = { emit, resultsUnread, signal: member.signal, write: () => undefined, diagnose, terminal, version };
  return runPlaybooks({ ...settings, vault, secrets, oversee }, io);
};

const LACKING = 'a pod may lack a file that is outside of the project: name it with --shard-with';

const diagnose = (diagnostics: readonly Diagnostic[]): void => {
  const first = diagnostics.find(({ severity }) => severity === 'error');
  if (first) throw new KplayError(first.code, first.message, { at: first.at, hint: LACKING });
};

const fence = (address: Address): Address => {
  if (address.connection === 'local') throw onController();
  return address;
};
