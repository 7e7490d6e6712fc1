import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import type { Duplex } from 'node:stream';
import type { RunOptions } from '../../engine/options.ts';
import { KplayError } from '../../model/errors.ts';
import { identityVariables } from '../../model/identity.ts';
import { coordinate } from './coordinator.ts';
import { bootstrapPayload } from './pod-bootstrap.ts';
import { withJob } from './job.ts';
import { bundleFiles } from './file-bundle.ts';
import type { Partition } from './controller-client.ts';
import { partitionHosts, requireShardable } from './partition.ts';
import { type FromShard, type ToShard, MessageStream } from './protocol.ts';
import { kubeconfigOf, withLocalApi } from '../connections/local-api.ts';
import type { sharding } from '../settings/definitions/shards.ts';
import type { ValuesOf } from '../settings/option.ts';
import type { RunSettings } from '../settings/settings.ts';
import type { System } from '../system.ts';
import { inventoryDigest, type Assignment } from './assignment.ts';

export type ShardFlags = ValuesOf<typeof sharding.options>;
type Controller = Pick<System, 'cwd' | 'env' | 'home'>;

/** `kplay run --shards`, after the playbooks were validated. */
export const runInShards = async (
  flags: ShardFlags,
  settings: RunSettings,
  options: RunOptions,
  controller: Controller,
): Promise<number> => {
  const { shards = 1, shardImage: image, shardNamespace: namespace = 'default', shardKubeconfig } = flags;
  if (image === undefined)
    throw new KplayError('E_USAGE', '--shards requires --shard-image', {
      hint: 'use an image that has Node.js 22.18 or later and that you trust with your SSH keys',
    });
  requireShardable(options);
  const parts = partitionHosts(options, shards);
  if (parts.length === 0) throw new KplayError('E_INVENTORY', 'there are no hosts to distribute across shards');
  const program = resolve(controller.home, 'dist/cli');
  const bundle = bundleFiles([
    program,
    resolve(controller.home, 'package.json'),
    ...projectPaths(settings, controller.cwd),
    ...(flags.shardWith ?? []),
  ]);
  const sent = bootstrapPayload(bundle, ['--max-semi-space-size=8', join(program, 'main.js'), '__shard']);
  const job = { name: `kplay-${options.run}`, namespace, image, shards: parts.length, roots: bundle.roots };
  const kubeconfig = kubeconfigOf(shardKubeconfig === undefined ? {} : { kubeconfig: shardKubeconfig }, controller.env);
  const warn = (message: string): void => options.emit({ type: 'warning', message });
  return await withLocalApi(kubeconfig, options.signal, api =>
    withJob(api, job, warn, streams => {
      for (const stream of streams) stream.write(sent);
      return coordinateOverStreams(streams, parts, settings, options, controller);
    }),
  );
};

/** Coordinates the run over one stream to each `kplay __shard` process. */
export const coordinateOverStreams = async (
  streams: readonly Duplex[],
  parts: readonly Partition[],
  { vault, secrets, ...settings }: RunSettings,
  options: RunOptions,
  { cwd, env }: Controller,
): Promise<number> => {
  const common: Omit<Assignment, keyof Partition> = {
    // Persistent connections would end with the pod.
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
    inventoryDigest: inventoryDigest(options.project.inventory),
  };
  const shards = streams.map((stream, at) => ({
    channel: new MessageStream<ToShard, FromShard>(stream, stream, options.clock),
    assignment: { ...common, ...parts[at]! },
  }));
  try {
    return await coordinate(shards, { ...options, secrets, onDecrypted: opened => vault.learn(opened) });
  } finally {
    for (const { channel } of shards) channel[Symbol.dispose]();
  }
};

/** The paths to copy: the working directory, playbook directories, inventories with their variables, roles, collections and `-e` files. */
const projectPaths = ({ playbooks, inventory, rolesPath, collectionsPath, extraVars }: RunSettings, cwd: string): readonly string[] => {
  const variables = inventory.flatMap(source => ['group_vars', 'host_vars'].map(name => join(dirname(source), name)));
  const given = extraVars.flatMap(text => (text.startsWith('@') ? [resolve(cwd, text.slice(1))] : []));
  const named = [...inventory, ...variables, ...rolesPath, ...collectionsPath, ...given].filter(path => existsSync(path));
  const paths = [cwd, ...playbooks.map(file => dirname(file)), ...named];
  if (paths.some(path => `${homedir()}/`.startsWith(join(path, '/'))))
    throw new KplayError('E_USAGE', 'refusing to copy your whole home directory to the shards', {
      hint: 'move the project to its own directory, and run kplay there',
    });
  return paths;
};
