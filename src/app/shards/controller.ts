import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import type { Duplex } from 'node:stream';
import type { RunOptions } from '../../engine/settings.ts';
import { KplayError } from '../../model/errors.ts';
import { identityVariables } from '../../model/identity.ts';
import { conduct } from './coordinator.ts';
import { unpacking } from './pod-bootstrap.ts';
import { withJob } from './job.ts';
import { luggageOf } from './file-bundle.ts';
import type { Part } from './controller-client.ts';
import { partsOf, requireFitForShards } from './partition.ts';
import { type FromShard, type ToShard, Wire } from './protocol.ts';
import { kubeconfigOf, withDeclared } from '../connections/local-api.ts';
import type { sharding } from '../settings/definitions/shards.ts';
import type { ValuesOf } from '../settings/option.ts';
import type { RunSettings } from '../settings/settings.ts';
import type { System } from '../system.ts';
import { membersOf, type Order } from './assignment.ts';

export type ShardFlags = ValuesOf<typeof sharding.options>;
type Here = Pick<System, 'cwd' | 'env' | 'home'>;

/** `kplay run --shards`, once the playbooks are known to be right. */
export const runInShards = async (flags: ShardFlags, settings: RunSettings, options: RunOptions, here: Here): Promise<number> => {
  const { shards = 1, shardImage: image, shardNamespace: namespace = 'default', shardKubeconfig } = flags;
  if (image === undefined)
    throw new KplayError('E_USAGE', '--shards needs --shard-image', {
      hint: 'any image with Node.js 22.18 or later that you trust with your keys',
    });
  requireFitForShards(options);
  const parts = partsOf(options, shards);
  if (parts.length === 0) throw new KplayError('E_INVENTORY', 'there are no hosts to share out');
  const program = resolve(here.home, 'dist/cli');
  const luggage = luggageOf([program, resolve(here.home, 'package.json'), ...projectPaths(settings, here.cwd), ...(flags.shardWith ?? [])]);
  const sent = unpacking(luggage, ['--max-semi-space-size=8', join(program, 'main.js'), '__shard']);
  const job = { name: `kplay-${options.run}`, namespace, image, shards: parts.length, roots: luggage.roots };
  const kubeconfig = kubeconfigOf(shardKubeconfig === undefined ? {} : { kubeconfig: shardKubeconfig }, here.env);
  const warn = (message: string): void => options.emit({ type: 'warning', message });
  return await withDeclared(kubeconfig, options.signal, api =>
    withJob(api, job, warn, streams => {
      for (const stream of streams) stream.write(sent);
      return conductOver(streams, parts, settings, options, here);
    }),
  );
};

/** Over a stream to each part's `kplay __shard`. */
export const conductOver = async (
  streams: readonly Duplex[],
  parts: readonly Part[],
  { vault, secrets, ...settings }: RunSettings,
  options: RunOptions,
  { cwd, env }: Here,
): Promise<number> => {
  const common: Omit<Order, keyof Part> = {
    // Connections that a pod kept would end with it.
    settings: { ...settings, keepMs: 0 },
    vaultPasswords: vault.secrets.map(({ label, password }) => ({ label, base64: Buffer.from(password).toString('base64') })),
    cwd,
    env: {
      ...env,
      ...identityVariables(),
      TZ: new Intl.DateTimeFormat().resolvedOptions().timeZone,
      HOME: homedir(),
      PATH: undefined,
      SSH_AUTH_SOCK: undefined,
    },
    resultsUnread: options.resultsUnread === true,
    members: membersOf(options.inventory),
  };
  const seats = streams.map((stream, at) => ({
    wire: new Wire<ToShard, FromShard>(stream, stream, options.clock),
    order: { ...common, ...parts[at]! },
  }));
  try {
    return await conduct(seats, { ...options, secrets, onDecrypted: opened => vault.learn(opened) });
  } finally {
    for (const { wire } of seats) wire[Symbol.dispose]();
  }
};

/** The folder that it is run in, those of playbooks, inventories with their variables, roles and collections, and the files of `-e`. */
const projectPaths = ({ playbooks, inventory, rolesPath, collectionsPath, extraVars }: RunSettings, cwd: string): readonly string[] => {
  const variables = inventory.flatMap(source => ['group_vars', 'host_vars'].map(name => join(dirname(source), name)));
  const given = extraVars.flatMap(text => (text.startsWith('@') ? [resolve(cwd, text.slice(1))] : []));
  const named = [...inventory, ...variables, ...rolesPath, ...collectionsPath, ...given].filter(path => existsSync(path));
  const paths = [cwd, ...playbooks.map(file => dirname(file)), ...named];
  if (paths.some(path => `${homedir()}/`.startsWith(join(path, '/'))))
    throw new KplayError('E_USAGE', 'shards would get all of your home folder', {
      hint: 'give the project a folder of its own, and run it there',
    });
  return paths;
};
