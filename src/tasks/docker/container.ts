import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Fields, Output, Plain, Step } from '../../model/module.ts';
import type { Probes } from '../../model/probe.ts';
import { type Container, containerProbe, dig, type Inspected, registryDigest } from '../../hosts/probes/docker.ts';
import * as act from './replace.ts';

/** The life cycle of a container, which docker_run and docker_container share. */

export const PULLS = ['missing', 'always', 'never'] as const;
export const STATES = ['started', 'stopped', 'present', 'absent'] as const;

export interface ContainerSpec {
  readonly name: string;
  /** Empty: the container exists already, and keeps its image. */
  readonly image: string;
  readonly platform?: string | undefined;
  readonly pull: (typeof PULLS)[number];
  readonly state: (typeof STATES)[number];
  /** Replace it in any case; restart it even if nothing differs. */
  readonly recreate: boolean;
  readonly restart: boolean;
  readonly stopTimeoutSeconds?: number | undefined;
  readonly settleSeconds: number;
  /** False: a new image is pulled, but is no reason to replace the container. */
  readonly comparesImage: boolean;
  /** Whether `started` unpauses a container, and `present` starts the replacement of a running one. community.docker does neither. */
  readonly keepsRunning: boolean;
}
export interface ContainerSeen {
  readonly current: Container;
  /** The old container, if an earlier run was killed while it replaced it. */
  readonly leftover: Container;
  /** The image's digest in the registry. */
  readonly digest: string | undefined;
}
/** How an existing container differs from its options. */
export interface Drift {
  readonly changes: Changes;
  /** Commands that make these changes to the container itself. Undefined if it must be replaced. */
  readonly updates: readonly string[] | undefined;
}
export interface ContainerPlan {
  readonly changes: Changes;
  readonly updates: Drift['updates'];
}

/** The registry is only asked if its answer can matter. */
export const observe = ({ name, image, pull, state }: ContainerSpec) =>
  ({
    current: containerProbe(name, state === 'absent' || image === '' ? undefined : image),
    leftover: containerProbe(act.backupName(name)),
    digest:
      state !== 'absent' && pull === 'always' && image !== '' && !image.includes('@')
        ? { kind: registryDigest, subject: image }
        : undefined,
  }) satisfies Probes<ContainerSeen>;

/** Images by short id, as docker prints them. */
const shortId = (id: Plain): string =>
  String(id ?? '')
    .replace(/^sha256:/, '')
    .slice(0, 12);

/** Whether the registry's image is already on the host. Undefined: only a pull can tell. */
const isFresh = ({ pull, image }: ContainerSpec, local: Inspected | undefined, digest: string | undefined): boolean | undefined => {
  if (pull !== 'always' || image.includes('@')) return local !== undefined;
  if (local === undefined) return false;
  const digests = dig(local, 'RepoDigests');
  return digest === undefined ? undefined : Array.isArray(digests) && digests.some(known => String(known).endsWith(`@${digest}`));
};

const imageChange = (
  wanted: ContainerSpec,
  current: Inspected | undefined,
  local: Inspected | undefined,
  digest: string | undefined,
): Changes => {
  const { image: reference } = wanted;
  const fresh = isFresh(wanted, local, digest);
  if (fresh !== true && wanted.pull === 'never')
    throw new KplayError('E_STATE', `the image ${reference} is not on the host, and pull is never`);
  const pull = [{ key: 'pull', before: shortId(dig(local, 'Id')), after: reference }];
  if (current !== undefined && !wanted.comparesImage) return fresh === true ? [] : pull;
  if (fresh === undefined) return pull;
  const before = current === undefined ? null : `${String(dig(current, 'Config', 'Image'))} (${shortId(dig(current, 'Image'))})`;
  if (!fresh) return [{ key: 'image', before, after: reference }];
  return current === undefined || dig(current, 'Image') === dig(local, 'Id')
    ? []
    : [{ key: 'image', before, after: `${reference} (${shortId(dig(local, 'Id'))})` }];
};

const isRunning = ({ keepsRunning }: ContainerSpec, current: Inspected): boolean =>
  dig(current, 'State', 'Running') === true && !(keepsRunning && dig(current, 'State', 'Paused') === true);
const status = (current: Inspected): Plain => dig(current, 'State', 'Status');

export const analyze = (
  wanted: ContainerSpec,
  { current, leftover, digest }: ContainerSeen,
  driftOf: (found: Inspected) => Drift,
): ContainerPlan => {
  const { name, state, recreate, restart } = wanted;
  const { container: found } = current;
  if (state === 'absent') {
    const there = found ?? leftover.container;
    return { changes: there === undefined ? [] : [{ key: 'state', before: status(there), after: 'absent' }], updates: undefined };
  }
  if (wanted.image === '' && found === undefined)
    throw new KplayError('E_ARGS', 'Cannot create container when image is not specified!', {
      hint: `the container ${name} does not exist yet`,
    });
  const image = wanted.image === '' ? [] : imageChange(wanted, found, current.wanted, digest);
  if (found === undefined) {
    const created = { key: 'container', before: leftover.container === undefined ? null : act.backupName(name), after: name };
    return { changes: [...image, created], updates: undefined };
  }
  const drift = driftOf(found);
  const changes: Change[] = [...image, ...drift.changes];
  if (recreate) changes.push({ key: 'recreate', before: false, after: true });
  if (state === 'started' && !isRunning(wanted, found)) changes.push({ key: 'state', before: status(found), after: 'running' });
  else if (state === 'stopped' && dig(found, 'State', 'Running') === true)
    changes.push({ key: 'state', before: status(found), after: 'stopped' });
  else if (restart && state === 'started') changes.push({ key: 'restart', before: false, after: true });
  if (leftover.container !== undefined) changes.push({ key: 'leftover', before: act.backupName(name), after: null });
  return { changes, updates: recreate || image.some(({ key }) => key === 'image') ? undefined : drift.updates };
};

/** Whether these changes could stop something that runs, or start a version that does not work with the others. A container that keeps failing serves nobody. */
export const disturbs = (_wanted: ContainerSpec, { current, leftover }: ContainerSeen, { changes }: ContainerPlan): boolean =>
  changes.some(({ key, before }) => key === 'image' && before !== null) ||
  (changes.some(({ key }) => key !== 'leftover') &&
    [current.container, leftover.container].some(
      found => dig(found, 'State', 'Running') === true && dig(found, 'State', 'Restarting') !== true,
    ));

/** Makes the container `name` from `image`, and starts it if `start` is set. */
export type Create = (name: string, image: string, start: boolean) => act.Creation;

/** Pulls first: the service is then only down for a restart, and a failed pull changes nothing. */
export const steps = (
  wanted: ContainerSpec,
  { current }: ContainerSeen,
  { changes, updates }: ContainerPlan,
  create: Create,
): readonly Step[] => {
  const { container: found } = current;
  const { state, stopTimeoutSeconds, settleSeconds } = wanted;
  // The task may name the container by its ID, and may omit the image.
  const name = found === undefined ? wanted.name : String(dig(found, 'Name')).slice(1);
  const image = wanted.image || String(dig(found, 'Image'));
  if (state === 'absent') return [{ script: act.removeScript(name, stopTimeoutSeconds) }];
  const keys = new Set(changes.map(({ key }) => key));
  const start = state === 'started' || (state === 'present' && wanted.keepsRunning && found !== undefined && isRunning(wanted, found));
  const replace = act.replaceScript({ name, creation: create(name, image, start), start, settleSeconds, stopTimeoutSeconds });
  const unpulled = keys.has('pull') || (keys.has('image') && (current.wanted === undefined || wanted.pull === 'always'));
  const pulls = unpulled ? [act.pullScript(image, wanted.platform)] : [];
  const scripts = (): readonly string[] => {
    if (found === undefined || updates === undefined) return [replace];
    const inPlace = inPlaceScripts({ ...wanted, name }, found, keys, updates);
    // Only the pull shows whether there is another image.
    return keys.has('pull') && wanted.comparesImage ? [act.unlessSameImage(idOf(found), image, replace, inPlace)] : inPlace;
  };
  return [...pulls, ...scripts()].map(script => ({ script }));
};
export const idOf = (found: Inspected): string => String(dig(found, 'Id'));

const inPlaceScripts = (
  wanted: ContainerSpec,
  found: Inspected,
  keys: ReadonlySet<string>,
  updates: readonly string[],
): readonly string[] => {
  const { name, state, stopTimeoutSeconds } = wanted;
  const id = idOf(found);
  const scripts: string[] = [];
  if (updates.length > 0) scripts.push([...updates, act.inspectScript(id)].join(' &&\n'));
  if (keys.has('leftover')) scripts.push(act.forgetScript(name, id));
  if (keys.has('restart')) scripts.push(act.restartScript(id, stopTimeoutSeconds));
  if (keys.has('state'))
    scripts.push(
      state === 'stopped' ? act.stopScript(id, stopTimeoutSeconds) : act.startScript(id, dig(found, 'State', 'Paused') === true),
    );
  return scripts;
};

/** `container` is the container's inspect: after acting the new one's. A pull that brought nothing new is no change. */
export const result = (
  { state, comparesImage }: ContainerSpec,
  { current }: ContainerSeen,
  { changes }: ContainerPlan,
  outputs: readonly Output[] | undefined,
): Fields => {
  const after = state === 'absent' ? undefined : inspected(outputs?.at(-1));
  const shown = after ?? (state === 'absent' && outputs !== undefined ? undefined : current.container);
  const onlyPull = changes.length > 0 && changes.every(({ key }) => key === 'pull');
  const wasCurrent = comparesImage
    ? after !== undefined && dig(after, 'Id') === dig(current.container, 'Id')
    : outputs?.[0]?.stderr.includes('Status: Image is up to date') === true;
  return { changed: changes.length > 0 && !(onlyPull && wasCurrent), container: shown ?? {} };
};
const inspected = (output: Output | undefined): Inspected | undefined => {
  const text = output?.stdout.toString() ?? '';
  const from = text.lastIndexOf('\n[') + 1;
  return text.slice(from).startsWith('[') ? (JSON.parse(text.slice(from)) as Inspected[])[0] : undefined;
};
