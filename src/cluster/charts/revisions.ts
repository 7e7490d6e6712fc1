import { gunzipSync, gzipSync } from 'node:zlib';
import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/json.ts';
import type { Manifest } from '../kubernetes/manifest.ts';
import type { ReleaseName } from '../variables/charts.ts';

/** Helm keeps a release's labels on its Secrets, and passes them on to each new revision. */
export const LABELS = { managed: 'kplay.dev/managed', chart: 'kplay.dev/chart', secretValues: 'kplay.dev/secret-values' } as const;

/** One revision of a release, as Helm stores it in a Secret. */
export interface Revision extends ReleaseName {
  readonly number: number;
  readonly status: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly modifiedAt: Date;
  readonly secret: Manifest;
}
/** The revisions of one release, the latest first. Empty if it is not installed. */
export type History = readonly Revision[];

export interface RevisionContent {
  readonly chart: string;
  readonly version: string;
  readonly values: Fields;
  /** The objects, without hooks, as YAML. */
  readonly manifest: string;
  readonly hasInstallHooks: boolean;
}

export const HELM_SECRETS = { labelSelectors: ['owner=helm'], fieldSelectors: ['type=helm.sh/release.v1'] };

/** The revisions in Helm's Secrets, the latest first. */
export const revisionsIn = (secrets: readonly Manifest[]): readonly Revision[] => {
  const schema = z.object({ namespace: z.string(), creationTimestamp: z.string(), labels: z.record(z.string(), z.string()) });
  return secrets
    .map((secret): Revision => {
      const { namespace, creationTimestamp, labels } = schema.parse(secret['metadata']);
      const { name = '', version, status = 'unknown', modifiedAt } = labels;
      const time = modifiedAt === undefined ? creationTimestamp : Number(modifiedAt) * 1000;
      return { name, namespace, number: Number(version), status, labels, modifiedAt: new Date(time), secret };
    })
    .toSorted((a, b) => b.number - a.number);
};

export const isManaged = ({ labels }: Revision): boolean => labels[LABELS.managed] === 'true';

/** Helm is working on it, or was killed while it did. It refuses to upgrade such a release. */
export const isUnfinished = ({ status }: Revision): boolean => status.startsWith('pending-') || status === 'uninstalling';

/** Helm writes JSON with gzip and base64, and the API adds its own base64. */
const decode = <T>({ secret, namespace, name, number }: Revision, schema: z.ZodType<T>): T => {
  try {
    const { release } = z.object({ release: z.string() }).parse(secret['data']);
    return schema.parse(JSON.parse(gunzipSync(Buffer.from(Buffer.from(release, 'base64').toString(), 'base64')).toString()));
  } catch {
    // The cause may quote the release's values.
    throw new KplayError('E_STATE', `revision ${number} of the release ${namespace}/${name} is not in Helm's format`, {
      hint: `delete the Secret sh.helm.release.v1.${name}.v${number} in the namespace ${namespace}`,
    });
  }
};

export const contentOf = (revision: Revision): RevisionContent => {
  const { chart, config, manifest, hooks } = decode(
    revision,
    z.object({
      chart: z.object({ metadata: z.object({ name: z.string(), version: z.string() }) }),
      config: z.record(z.string(), z.json()).default({}),
      manifest: z.string().default(''),
      hooks: z.array(z.object({ events: z.array(z.string()).default([]) })).default([]),
    }),
  );
  const hasInstallHooks = hooks.some(({ events }) => events.some(event => event.endsWith('-install')));
  return { chart: chart.metadata.name, version: chart.metadata.version, values: config, manifest, hasInstallHooks };
};

/** The merge patch that marks a revision as failed, as Helm does when it gets SIGTERM. It is refused if the Secret has changed. */
export const failedPatch = (revision: Revision): Manifest => {
  const release = decode(revision, z.looseObject({ info: z.looseObject({}) }));
  const failed = { ...release, info: { ...release.info, status: 'failed', description: `Interrupted while ${revision.status}` } };
  const { resourceVersion = null } = revision.secret['metadata'] as Manifest;
  return {
    metadata: { resourceVersion, labels: { status: 'failed' } },
    data: { release: btoa(gzipSync(JSON.stringify(failed)).toString('base64')) },
  };
};
