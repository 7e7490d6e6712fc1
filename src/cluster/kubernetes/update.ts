import { KplayError } from '../../model/errors.ts';
import { ApiError } from './api-error.ts';
import { describeObject, type Kubernetes, type ObjectRef } from './client.ts';
import type { Manifest } from './manifest.ts';

/** Field manager of changes for which the task names none. */
const FIELD_MANAGER = 'kplay';
const MAX_TRIES = 5;
const PAUSE_MS = 1_000;

/** E_STATE where there is no such object. */
export const getExisting = async (api: Kubernetes, ref: ObjectRef): Promise<Manifest> => {
  const found = await api.get(ref);
  if (found === undefined) throw new KplayError('E_STATE', `${describeObject(ref)} not found`);
  return found;
};

/** Patches the current version of an object, and recomputes the patch on a conflict. Without a patch, does nothing. */
export const updateObject = async (
  api: Kubernetes,
  ref: ObjectRef,
  patchFor: (object: Manifest) => Manifest | undefined,
): Promise<Manifest> => {
  const { clock, signal } = api.tunnel;
  for (let tries = 1; ; tries += 1) {
    const object = await getExisting(api, ref);
    const patch = patchFor(object);
    if (patch === undefined) return object;
    const { resourceVersion = null } = object['metadata'] as Manifest;
    const metadata = { ...(patch['metadata'] as Manifest | undefined), resourceVersion };
    try {
      return await api.patch(ref, { ...patch, metadata }, FIELD_MANAGER);
    } catch (error) {
      if (!(error instanceof ApiError) || signal.aborted || tries === MAX_TRIES) throw error;
      if (error.status === 409) continue;
      // The patch may have been applied although its response was lost. The resourceVersion keeps it from being applied twice.
      if (!error.isTemporary || error.retryAfterMs !== undefined) throw error;
      await clock.wait(PAUSE_MS, signal);
    }
  }
};
