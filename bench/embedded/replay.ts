// Runs a runbook on a real cluster whose inventory has further workers, which repeat the answers of a real one.
import { setImmediate } from 'node:timers/promises';
import { withJournal } from '../../src/app/run/journal-settings.ts';
import type { Manifest } from '../../src/cluster/kubernetes/manifest.ts';
import type { AnyApiModule, Catalog } from '../../src/model/catalog.ts';
import type { Connection, Connector, Request, Response } from '../../src/model/session.ts';
import { type Run, runEmbedded } from './run.ts';

export interface ReplayedRun extends Run {
  /** The real worker. */
  readonly worker: { readonly name: string; readonly address: string };
  /** How many hosts named `replay-N` the inventory has. */
  readonly copies: number;
}

/** The random names and separators in a script, which its output may repeat. */
const RANDOM = /(?<=kplay:|kplay_name=)[\da-f]{24}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g;

/** Each `replay-N` is a machine of its own to the engine. The real worker runs each distinct request once. */
const replaying = (real: Connector, { worker }: ReplayedRun): Connector => {
  const answers = new Map<string, Promise<Response>>();
  let opening: Promise<Connection> | undefined;
  const answer = async (connection: Connection, { script, stdin }: Request): Promise<Response> => {
    const words = [...new Set(script.match(RANDOM))].map((random, at) => ({ random, fixed: String(at).padStart(random.length, 'x') }));
    const request = { script: words.reduce((text, { random, fixed }) => text.replaceAll(random, fixed), script), ...(stdin && { stdin }) };
    const key = `${request.script}\0${stdin instanceof Uint8Array ? Buffer.from(stdin).toString('latin1') : ''}`;
    if (!answers.has(key)) answers.set(key, connection.run(request));
    const { stdout, ...rest } = await answers.get(key)!;
    await setImmediate();
    const output = words.reduce((text, { random, fixed }) => text.replaceAll(fixed, random), stdout.toString('latin1'));
    return { ...rest, stdout: Buffer.from(output, 'latin1') };
  };
  return {
    async connect(address, signal) {
      if (!address.name.startsWith('replay-')) return real.connect(address, signal);
      const connection = await (opening ??= real.connect({ ...address, host: worker.address }, signal));
      return { ...connection, target: address.name, run: request => answer(connection, request) };
    },
  };
};

/** A list of all Nodes gets a copy of the worker's Node for each further host. */
const withMoreNodes = (catalog: Catalog, { worker, copies }: ReplayedRun): Catalog => {
  const real = catalog.get('k8s_info') as AnyApiModule;
  const padded: AnyApiModule = {
    ...real,
    async observe(params, ...rest) {
      const found = (await real.observe(params, ...rest)) as readonly Manifest[];
      const { kind, name } = params as { readonly kind: string; readonly name?: string };
      if (kind !== 'Node' || name !== undefined) return found;
      const text = JSON.stringify(found.find(({ metadata }) => (metadata as { readonly name: string }).name === worker.name));
      return [...found, ...Array.from({ length: copies }, (_, at) => JSON.parse(text.replaceAll(`"${worker.name}"`, `"replay-${at}"`)))];
    },
  };
  return { ...catalog, get: name => (name === 'k8s_info' ? padded : catalog.get(name)) };
};

const run = JSON.parse(process.argv[2]!) as ReplayedRun;
void runEmbedded(run, (settings, system) => ({
  // `kplay status` writes no journal.
  ...(run.style === 'messages' ? settings : withJournal(settings, 'run', run.flags, system)),
  oversee: options => ({
    ...options,
    connector: replaying(options.connector, run),
    project: { ...options.project, catalog: withMoreNodes(options.project.catalog, run) },
  }),
}));
