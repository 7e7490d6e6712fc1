import * as z from 'zod';
import type { Fields } from '../../model/json.ts';
import { variable, type Variables } from './types.ts';

const DNS_LABEL = /^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/;
/** Helm's limit, which leaves charts room for suffixes. */
const MAX_NAME_LENGTH = 53;
const EXACT_VERSION = /^v?\d+\.\d+\.\d+(?:-[\w.-]+)?(?:\+[\w.-]+)?$/;
/** Without a login, which would be printed and written to the lock file. */
const REPOSITORY = /^(?:https?|oci):\/\/[\w.:[\]-]+(?:\/[^\s?#]*)?$/;

/** One entry of `platform_charts`. */
export const releaseSchema = () => {
  const values = z.record(z.string(), z.custom<Fields[string]>()).default({});
  return z.strictObject({
    name: z.string().max(MAX_NAME_LENGTH).regex(DNS_LABEL),
    namespace: z.string().regex(DNS_LABEL),
    repository: z.string().refine(text => REPOSITORY.test(text) && URL.canParse(text)),
    chart: z.string().regex(/^\w[\w.-]*$/),
    version: z.string().regex(EXACT_VERSION),
    values,
    secret_values: values,
    images: z.array(z.string().regex(/^\S+$/)).default([]),
    timeout: z.int().min(1).optional(),
    repair_drift: z.boolean().default(true),
  });
};
export type Release = z.output<ReturnType<typeof releaseSchema>>;
export type ReleaseName = Pick<Release, 'name' | 'namespace'>;

export const titleOf = ({ namespace, name }: ReleaseName): string => `${namespace}/${name}`;

export const releasesSchema = () =>
  z.array(releaseSchema()).refine(releases => new Set(releases.map(titleOf)).size === releases.length, 'a release is listed twice');

export const chartVariables = (): Variables => ({
  platform_charts: variable(
    {
      kind: 'list',
      expected:
        'a list of distinct releases, each with name, namespace, repository (an http, https or oci URL without a login), chart and an exact version, ' +
        'and optionally values, secret_values, images, timeout and repair_drift',
      schema: releasesSchema().nullable(),
    },
    'The [Helm releases](../guides/platform/charts.md) that `platform.yaml` installs. One that is taken off the list is uninstalled. Unset: kplay changes no release.',
  ),
});
