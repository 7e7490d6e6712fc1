import { homedir } from 'node:os';
import { resolve } from 'node:path';
import * as z from 'zod';
import { statSync } from '../../model/files/reads.ts';
import { Downloader, type Network, trusting } from '../../cluster/artifacts/download.ts';
import { EMPTY_LOCK, type Lock, readLock } from '../../cluster/artifacts/lock.ts';
import { parseReference } from '../../cluster/artifacts/reference.ts';
import type { Artifacts } from '../../cluster/artifacts/resolve.ts';
import { checkSources, type Sources } from '../../cluster/artifacts/sources.ts';
import { FILE_NAMES, fileVersionOf, versionsWith } from '../../cluster/artifacts/table.ts';
import { KplayError } from '../../model/errors.ts';
import type { Controller, Input } from '../../model/module.ts';
import { choice, dict, list, listOf, path, str } from '../arguments/args.ts';
import { readChunks, readDecrypted } from '../files/content-source.ts';

const textOrNone = z.union([z.null().transform(() => ''), str]).default('');

export const sourcesArg = () =>
  z
    .strictObject({
      mirror: textOrNone,
      mirrors: dict.pipe(z.record(z.string(), textOrNone.unwrap())).default({}),
      ca: textOrNone,
      logins: z.record(z.string(), z.strictObject({ username: str, password: str })).default({}),
      proxy: textOrNone,
      no_proxy: list.default([]),
      bundle: textOrNone,
      lock: textOrNone,
      images_in_use: list.default([]),
    })
    .prefault({})
    .describe(
      '`mirror`, `mirrors`, `ca`, `logins`, `proxy`, `no_proxy`, `bundle` and `lock`: the `artifact_*` variables of these names. ' +
        "`images_in_use`: the cluster's images, whose upstream registries `mirror` covers.",
    );
type SourcesArg = z.output<ReturnType<typeof sourcesArg>>;

export const artifactsArgs = () => ({
  images: list.default([]).describe('Image references.'),
  files: listOf(choice(...FILE_NAMES))
    .default([])
    .describe('Names of release files.'),
  versions: dict.default({}).describe('The version of each project, where it is not the default.'),
  sources: sourcesArg(),
});
export const directoryArg = () => path.default('/opt/kplay').describe('The directory on the host that has a directory for each release.');
export const binDirectoryArg = () => path.default('/usr/local/bin').describe('Where `ctr` and `crictl` are on the host.');

/** It becomes part of URLs and paths. */
export const checkVersion = (name: string, version: string): string => {
  if (!/^\d[\w.+-]*$/.test(version))
    throw new KplayError('E_ARGS', `invalid version '${version}' of ${name}`, { hint: 'write it like 1.2.3' });
  return version;
};

export const artifactsOf = (args: z.output<z.ZodObject<ReturnType<typeof artifactsArgs>>>): Artifacts => {
  const versions = versionsWith(Object.fromEntries(Object.entries(args.versions).map(([name, version]) => [name, String(version)])));
  return {
    images: [...new Map(args.images.map(parseReference).map(image => [image.name, image])).values()],
    files: [...new Set(args.files)].map(name => ({ name, version: checkVersion(name, fileVersionOf(name, versions)) })),
  };
};

export const controllerPath = (text: string): string => resolve(text.replace(/^~(?=\/|$)/, homedir));

/** Only the certificates: a PEM file may also hold a key, which must not reach the hosts. */
const readCa = async (file: string, controller: Controller): Promise<string> => {
  const bytes = await readDecrypted(file, controller).catch((cause: Error) => {
    if (cause instanceof KplayError) throw cause;
    throw new KplayError('E_FILE', `cannot read artifact_ca: ${cause.message}`, { hint: 'name a PEM file on the controller', cause });
  });
  const certificates = Buffer.from(bytes)
    .toString()
    .match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
  if (certificates === null) throw new KplayError('E_FILE', `artifact_ca: ${file} has no certificate in PEM format`);
  return `${certificates.join('\n')}\n`;
};

export const sourcesOf = async (given: SourcesArg, controller: Controller): Promise<Sources> => {
  const { mirror, mirrors, ca, logins, proxy, no_proxy, images_in_use } = given;
  const registriesInUse = images_in_use.map(image => parseReference(image).registry);
  const noProxy = [...new Set(no_proxy.flatMap(entry => entry.split(/[\s,]+/)).filter(Boolean))];
  const caFile = ca && controllerPath(ca);
  const pem = caFile && (await controller.once(`artifact_ca ${caFile}`, () => readCa(caFile, controller)));
  const sources = { mirror, mirrors, registriesInUse, logins, proxy, noProxy, ca: pem };
  checkSources(sources);
  return sources;
};

export const downloaderOf = async (sources: Sources, network: Network, controller: Controller): Promise<Downloader> =>
  new Downloader(sources, network, await controller.once(`trusting ${sources.ca}`, async () => trusting(sources.ca)));

export const lockPathOf = ({ lock }: SourcesArg): string => {
  if (lock === '')
    throw new KplayError('E_ARGS', 'the lock file has no path, because the inventory is not a file', { hint: 'set artifact_lock' });
  return controllerPath(lock);
};
export const lockOf = (sources: SourcesArg): Lock => readLock(lockPathOf(sources)) ?? EMPTY_LOCK;
export const bundleOf = ({ bundle }: SourcesArg): string | undefined => (bundle === '' ? undefined : controllerPath(bundle));

/** A file of a bundle, streamed to a step; undefined if it is missing. */
export const bundledInput = (file: string): Input | undefined => {
  const info = statSync(file, { throwIfNoEntry: false });
  return info && { sizeBytes: info.size, open: fromByte => readChunks(file, fromByte) };
};
