import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Fields, Mode, Output, Plain, Step } from '../../model/module.ts';
import type { Probes } from '../../model/probe.ts';
import { type Container, containerProbe, dig, type Inspected, registryDigest } from '../../hosts/probes/docker.ts';
import { type Comparison, differences } from './compare.ts';
import { formatLine, type RunLine } from './run-line.ts';
import * as act from './replace.ts';
import { ambiguousNames, bytes } from './values.ts';

export const PULLS = ['missing', 'always', 'never'] as const;
export const STATES = ['started', 'stopped', 'present', 'absent'] as const;

/** The wanted container, for docker_run and docker_container alike. */
export interface ContainerSpec {
  readonly name: string;
  /** Without an image it is one that is there already, and keeps its own. */
  readonly line: RunLine;
  readonly pull: (typeof PULLS)[number];
  readonly state: (typeof STATES)[number];
  /** Replace it in any case; restart it even if nothing differs. */
  readonly recreate: boolean;
  readonly restart: boolean;
  readonly stopTimeoutSeconds?: number;
  readonly settleSeconds: number;
  readonly comparisonFor?: (option: string, stated: boolean) => Comparison;
}
export interface ContainerSeen {
  readonly current: Container;
  /** The old container, if an earlier run was killed while it replaced it. */
  readonly leftover: Container;
  /** The image's digest in the registry. */
  readonly digest: string | undefined;
}

/** The registry is only asked if its answer can matter. */
export const observe = ({ name, line, pull, state }: ContainerSpec): Probes<ContainerSeen> => ({
  current: containerProbe(name, state === 'absent' || line.image === '' ? undefined : line.image),
  leftover: containerProbe(act.backupName(name)),
  digest:
    state !== 'absent' && pull === 'always' && line.image !== '' && !line.image.includes('@')
      ? { kind: registryDigest, subject: line.image }
      : undefined,
});

/** Images by short id, as docker prints them. */
const shortId = (id: Plain): string =>
  String(id ?? '')
    .replace(/^sha256:/, '')
    .slice(0, 12);

/** Whether the registry's image is already on the host. Undefined: only a pull can tell. */
const isFresh = ({ pull, line }: ContainerSpec, local: Inspected | undefined, digest: string | undefined): boolean | undefined => {
  if (pull !== 'always' || line.image.includes('@')) return local !== undefined;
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
  const { image: reference } = wanted.line;
  const fresh = isFresh(wanted, local, digest);
  if (fresh !== true && wanted.pull === 'never')
    throw new KplayError('E_STATE', `the image ${reference} is not on the host, and pull is never`);
  if (fresh === undefined) return [{ key: 'pull', before: shortId(dig(local, 'Id')), after: reference }];
  const before = current === undefined ? null : `${String(dig(current, 'Config', 'Image'))} (${shortId(dig(current, 'Image'))})`;
  if (!fresh) return [{ key: 'image', before, after: reference }];
  return current === undefined || dig(current, 'Image') === dig(local, 'Id')
    ? []
    : [{ key: 'image', before, after: `${reference} (${shortId(dig(local, 'Id'))})` }];
};

const isRunning = (current: Inspected): boolean => dig(current, 'State', 'Running') === true && dig(current, 'State', 'Paused') !== true;
const status = (current: Inspected): Plain => dig(current, 'State', 'Status');

/** A missing container is a single change: the command line that creates it. */
const containerChanges = (wanted: ContainerSpec, current: Container, leftover: Container): Changes =>
  current.container === undefined
    ? [{ key: 'container', before: leftover.container === undefined ? null : act.backupName(wanted.name), after: wanted.name }]
    : differences(wanted.line, wanted.name, current, wanted.comparisonFor);

export const analyze = (wanted: ContainerSpec, { current, leftover, digest }: ContainerSeen, _mode: Mode): Changes => {
  const { name, state, recreate, restart } = wanted;
  if (state === 'absent') {
    const there = [current.container, leftover.container].filter(found => found !== undefined);
    return there.length === 0 ? [] : [{ key: 'state', before: status(there[0] ?? {}), after: 'absent' }];
  }
  const hasImage = wanted.line.image !== '';
  if (!hasImage && current.container === undefined)
    throw new KplayError('E_ARGS', 'Cannot create container when image is not specified!', {
      hint: `the container ${name} does not exist yet`,
    });
  const changes: Change[] = [
    ...(hasImage ? imageChange(wanted, current.container, current.wanted, digest) : []),
    ...containerChanges(wanted, current, leftover),
  ];
  const { container: found } = current;
  if (found === undefined) return changes;
  if (recreate) changes.push({ key: 'recreate', before: false, after: true });
  if (state === 'started' && !isRunning(found)) changes.push({ key: 'state', before: status(found), after: 'running' });
  else if (state === 'stopped' && dig(found, 'State', 'Running') === true)
    changes.push({ key: 'state', before: status(found), after: 'stopped' });
  else if (restart && state === 'started') changes.push({ key: 'restart', before: false, after: true });
  if (leftover.container !== undefined) changes.push({ key: 'leftover', before: act.backupName(name), after: null });
  return changes;
};

/** Whether these changes could stop something that runs, or start a version that does not work with the others. A container that keeps failing serves nobody. */
export const disturbs = (_wanted: ContainerSpec, { current, leftover }: ContainerSeen, changes: Changes): boolean =>
  changes.some(({ key, before }) => key === 'image' && before !== null) ||
  (changes.some(({ key }) => key !== 'leftover') &&
    [current.container, leftover.container].some(
      found => dig(found, 'State', 'Running') === true && dig(found, 'State', 'Restarting') !== true,
    ));

/** Changes that do not change the container itself. */
const KEEPS_CONTAINER: ReadonlySet<string> = new Set(['state', 'restart', 'leftover', 'pull']);
/** Docker changes these in a container that runs (docker-update(1)), as community.docker does. */
const LIVE_OPTIONS = [
  '--restart',
  '--memory',
  '--memory-reservation',
  '--memory-swap',
  '--cpus',
  '--cpu-shares',
  '--cpuset-cpus',
  '--cpuset-mems',
];
const liveOptions = ({ line }: ContainerSpec, found: Inspected, keys: ReadonlySet<string>): readonly string[] => [
  ...LIVE_OPTIONS.filter(option => keys.has(option)).flatMap(option =>
    (line.options.get(option) ?? []).slice(-1).map(value => `${option}=${value}`),
  ),
  ...(keys.has('--memory') && !line.options.has('--memory-swap') ? swapFor(bytes(line.options.get('--memory')?.at(-1) ?? ''), found) : []),
];
/** docker gives a new container twice its memory with swap, and no update may leave less than the memory. */
const swapFor = (memory: number, found: Inspected): readonly string[] => {
  const swap = Number(dig(found, 'HostConfig', 'MemorySwap'));
  return swap > 0 && swap < memory ? [`--memory-swap=${2 * memory}`] : [];
};
/** Whether the existing container can be updated with all of this. An option cannot be removed that way. */
const keepsContainer = ({ line }: ContainerSpec, keys: ReadonlySet<string>): boolean =>
  [...keys].every(key => KEEPS_CONTAINER.has(key) || (LIVE_OPTIONS.includes(key) && line.options.has(key)));

const isToRun = ({ state }: ContainerSpec, found: Inspected | undefined): boolean =>
  state === 'started' || (state === 'present' && found !== undefined && isRunning(found));

/** Pulls first: the service is then only down for a restart, and a failed pull changes nothing. */
export const steps = (params: ContainerSpec, { current }: ContainerSeen, changes: Changes): readonly Step[] => {
  const { container: found } = current;
  const wanted = byName(params, found);
  const { name, line, state, stopTimeoutSeconds } = wanted;
  const keys = new Set(changes.map(({ key }) => key));
  if (state === 'absent') return [{ script: act.removeScript(name, stopTimeoutSeconds) }];
  const replace = act.replaceScript({
    name,
    words: formatLine(line),
    ambiguousNames: ambiguousNames(line.options),
    start: isToRun(wanted, found),
    settleSeconds: wanted.settleSeconds,
    ...(stopTimeoutSeconds === undefined ? {} : { stopTimeoutSeconds }),
  });
  const unpulled = keys.has('pull') || (keys.has('image') && (current.wanted === undefined || wanted.pull === 'always'));
  const pulls = unpulled ? [{ script: act.pullScript(line.image, line.options.get('--platform')?.at(-1)) }] : [];
  if (found === undefined || !keepsContainer(wanted, keys)) return [...pulls, { script: replace }];
  const gentle = inPlaceScripts(wanted, found, keys);
  if (!keys.has('pull')) return gentle.map(script => ({ script }));
  // Only the pull tells whether there is another image.
  const unlessSame = act.unlessSameImage(idOf(found), line.image, replace, gentle);
  return [...pulls, { script: unlessSame }];
};
const idOf = (found: Inspected): string => String(dig(found, 'Id'));
/** A container that the task names by its id has a name of its own, and one that is there an image. */
const byName = (wanted: ContainerSpec, found: Inspected | undefined): ContainerSpec => {
  const name = found === undefined ? wanted.name : String(dig(found, 'Name')).slice(1);
  const image = wanted.line.image || String(dig(found, 'Image'));
  return { ...wanted, name, line: { ...wanted.line, image, options: new Map([...wanted.line.options, ['--name', [name]]]) } };
};

const inPlaceScripts = (wanted: ContainerSpec, found: Inspected, keys: ReadonlySet<string>): readonly string[] => {
  const { name, state, stopTimeoutSeconds } = wanted;
  const id = idOf(found);
  const scripts: string[] = [];
  const live = liveOptions(wanted, found, keys);
  if (live.length > 0) scripts.push(act.updateScript(id, live));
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
  { state }: ContainerSpec,
  { current }: ContainerSeen,
  changes: Changes,
  outputs: readonly Output[] | undefined,
): Fields => {
  const after = state === 'absent' ? undefined : inspected(outputs?.at(-1));
  const shown = after ?? (state === 'absent' && outputs !== undefined ? undefined : current.container);
  const onlyPull = changes.length > 0 && changes.every(({ key }) => key === 'pull');
  const same = onlyPull && after !== undefined && dig(after, 'Id') === dig(current.container, 'Id');
  return { changed: changes.length > 0 && !same, container: shown ?? {} };
};
const inspected = (output: Output | undefined): Inspected | undefined => {
  const text = output?.stdout.toString() ?? '';
  const from = text.lastIndexOf('\n[') + 1;
  return text.slice(from).startsWith('[') ? (JSON.parse(text.slice(from)) as Inspected[])[0] : undefined;
};
