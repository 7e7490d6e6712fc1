import { join } from 'node:path';
import { parseDocument } from 'yaml';
import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { didYouMean } from '../../model/text/nearest.ts';
import { type Downloader, readDocument } from './download.ts';
import { digestOf, parseReference } from './reference.ts';
import { Repository } from './registry.ts';
import { requestFile } from './resolve.ts';

/** One version of a Helm chart, in a repository with an index.yaml or below an `oci://` path. */
export interface Chart {
  readonly repository: string;
  readonly chart: string;
  readonly version: string;
}

const OCI = 'oci://';
/** Helm also reads the second, which its early versions wrote. */
const CHART_LAYERS: readonly string[] = ['application/vnd.cncf.helm.chart.content.v1.tar+gzip', 'application/tar+gzip'];
/** The index of a large public repository has tens of megabytes. */
const MAX_INDEX_BYTES = 128 << 20;
const MAX_CHART_BYTES = 32 << 20;
const SHOWN_VERSIONS = 5;

const baseOf = ({ repository }: Chart): string => repository.replace(/\/*$/, '/');

/** The chart's name in messages, and its key among the lock file's `files`. */
export const chartName = (chart: Chart): string => `${baseOf(chart)}${chart.chart}:${chart.version}`;

/** Where a bundle or the controller's cache has the archive. */
export const chartPath = (directory: string, digest: string): string => join(directory, 'charts', `${digest.replace(':', '-')}.tgz`);

export const isSameVersion = (one: string, other: string): boolean => one.replace(/^v/, '') === other.replace(/^v/, '');

/** An archive's URL, and its digest if the index has one. Fails with E_STATE. */
export const findInIndex = (text: string, chart: Chart): { readonly url: string; readonly digest: string | undefined } => {
  const index = `${baseOf(chart)}index.yaml`;
  // The failsafe schema keeps versions and digests from being read as numbers.
  const document = parseDocument(text, { schema: 'failsafe', uniqueKeys: false });
  const entries = z
    .object({ entries: z.record(z.string(), z.unknown()) })
    .safeParse(document.errors.length > 0 ? null : document.toJS({ maxAliasCount: -1 })).data?.entries;
  if (entries === undefined)
    throw new KplayError('E_STATE', `${index} is not the index of a Helm repository`, { hint: 'use the URL that `helm repo add` takes' });
  if (!Object.hasOwn(entries, chart.chart))
    throw new KplayError('E_STATE', `${index} has no chart ${chart.chart}`, {
      hint: didYouMean(chart.chart, Object.keys(entries)) ?? 'check the name of the chart',
    });
  const entry = z.object({ version: z.string(), urls: z.array(z.string()).catch([]), digest: z.string().default('') });
  const versions = z
    .array(z.unknown())
    .catch([])
    .parse(entries[chart.chart])
    .flatMap(one => entry.safeParse(one).data ?? []);
  const found = versions.find(({ version }) => isSameVersion(version, chart.version));
  const url = found?.urls[0] === undefined ? null : URL.parse(found.urls[0], baseOf(chart));
  if (found === undefined || url === null) {
    const newest = versions.slice(0, SHOWN_VERSIONS).map(({ version }) => version);
    throw new KplayError('E_STATE', `${index} has no version ${chart.version} of ${chart.chart}`, {
      hint: `use a version that it lists: ${newest.join(', ')}`,
    });
  }
  if (![new URL(index).protocol, 'https:', 'oci:'].includes(url.protocol))
    throw new KplayError('E_STATE', `${index} names a URL without TLS for ${chart.chart}`, { hint: 'correct the URLs in the index' });
  const hex = /^(?:sha256:)?([\da-f]{64})$/.exec(found.digest)?.[1];
  return { url: url.href, digest: hex && `sha256:${hex}` };
};

const verified = (bytes: Buffer, expected: string | undefined, origin: string): Buffer => {
  const actual = digestOf(bytes);
  if (expected !== undefined && actual !== expected)
    throw new KplayError('E_STATE', `checksum mismatch: ${origin} is ${actual}, expected ${expected}`, {
      hint: "if this version was published again and you trust it, delete the chart's line in the lock file; otherwise repair the repository or its mirror",
    });
  // Without a digest in the index, a proxy's login page would be locked as the chart.
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b)
    throw new KplayError('E_STATE', `${origin} is not a chart archive`, { hint: 'check the repository, its mirror and artifact_proxy' });
  return bytes;
};

const fromRegistry = async (downloader: Downloader, url: string, locked: string | undefined): Promise<Buffer> => {
  // A tag cannot have a plus sign, so Helm pushes it as an underscore.
  const reference = parseReference(url.slice(OCI.length).replaceAll('+', '_'));
  const repository = new Repository(downloader, reference);
  const digest = locked ?? (await repository.manifest(reference.version)).layers?.find(one => CHART_LAYERS.includes(one.mediaType))?.digest;
  if (digest === undefined)
    throw new KplayError('E_STATE', `${url} is not a Helm chart`, {
      hint: "check `repository` and `chart`: they may name the chart's image",
    });
  return verified(await repository.readBlob(digest, MAX_CHART_BYTES), digest, url);
};

const readFile = async (downloader: Downloader, url: string, maxBytes: number): Promise<Buffer> => {
  using response = await requestFile(downloader, url);
  return await readDocument(response, maxBytes);
};

/** The chart's archive, verified against the locked digest or else the published one. Fails with E_STATE. */
export const downloadChart = async (downloader: Downloader, chart: Chart, locked: string | undefined): Promise<Buffer> => {
  if (chart.repository.startsWith(OCI)) return fromRegistry(downloader, chartName(chart), locked);
  const index = await readFile(downloader, `${baseOf(chart)}index.yaml`, MAX_INDEX_BYTES);
  const { url, digest } = findInIndex(index.toString(), chart);
  if (url.startsWith(OCI)) return fromRegistry(downloader, url, locked);
  return verified(await readFile(downloader, url, MAX_CHART_BYTES), locked ?? digest, url);
};
