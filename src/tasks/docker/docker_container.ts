import { KplayError } from '../../model/errors.ts';
import type { Plain } from '../../model/module.ts';
import { dig, type Inspected, isId } from '../../hosts/probes/docker.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { definePrepared } from '../arguments/define.ts';
import { ALIASES, type Args, args } from './container-arguments.ts';
import { type Comparisons, comparisonsOf, differences, unknownComparisons } from './container-comparison.ts';
import { apiVersionFor, connectCommand, endpointOf, networkUpdates } from './container-networks.ts';
import { defined, NO_REFERENCES, referenceProbes, type References, type Request, requestOf } from './container-request.ts';
import {
  analyze,
  type ContainerPlan,
  type ContainerSeen,
  type ContainerSpec,
  type Create,
  disturbs,
  type Drift,
  idOf,
  observe,
  result,
  steps,
} from './container.ts';
import { post } from './engine-request.ts';
import { string } from './option.ts';
import { swapFor } from './run-commands.ts';
import { ambiguousNames, imageName } from './values.ts';

interface Wanted extends ContainerSpec {
  readonly params: Args;
  readonly comparisons: Comparisons;
}
interface Seen extends ContainerSeen {
  readonly references: References;
}

const pullOf = (pull: Plain | undefined): ContainerSpec['pull'] => {
  if (pull === undefined || pull === false || pull === 'missing' || pull === 'no') return 'missing';
  if (pull === true || pull === 'always' || pull === 'yes') return 'always';
  if (pull === 'never') return 'never';
  throw new KplayError('E_ARGS', `pull must be missing, always or never, not ${String(pull)}`);
};

/** Ansible fails on these. Earlier versions of kplay accepted them. */
const warningsFor = (params: Args): readonly string[] => [
  ...unknownComparisons(params).map(name => `Unknown module option '${name}' in comparisons dict! It is ignored.`),
  ...(params.restart_retries && params.restart_policy !== 'on-failure'
    ? ['restart_retries is ignored unless restart_policy is on-failure.']
    : []),
];

/** The arguments that community.docker changes without replacing the container, with their fields. */
const UPDATED: Readonly<Record<string, string>> = {
  memory: 'Memory',
  memory_reservation: 'MemoryReservation',
  memory_swap: 'MemorySwap',
  cpu_shares: 'CpuShares',
  cpuset_cpus: 'CpusetCpus',
  restart_policy: 'RestartPolicy',
  restart_retries: 'RestartPolicy',
};
const updateCommand = ({ HostConfig }: Request, found: Inspected): string => {
  const limits = Object.fromEntries(Object.values(UPDATED).map(field => [field, HostConfig[field]]));
  const swap = HostConfig['MemorySwap'] ?? swapFor(Number(HostConfig['Memory'] ?? 0), found);
  return post(`/containers/${idOf(found)}/update`, defined({ ...limits, MemorySwap: swap }));
};

const driftOf = ({ params, image, comparesImage, comparisons }: Wanted, { current, references }: Seen, found: Inspected): Drift => {
  const request = requestOf(params, references);
  const createdFrom = string(dig(found, 'Config', 'Image'));
  const isRenamed = comparesImage && image !== '' && createdFrom !== image && createdFrom !== params.image;
  const settings = [
    ...(isRenamed ? [{ key: 'image_name', before: createdFrom, after: image }] : []),
    ...differences(request, current, comparisons),
  ];
  const mode = comparisons('networks');
  const networks = params.networks === undefined || mode === 'ignore' ? [] : networkUpdates(params.networks, found, mode === 'strict');
  const updates = [...(settings.length > 0 ? [updateCommand(request, found)] : []), ...networks.flatMap(({ commands }) => commands)];
  return {
    changes: [...settings, ...networks.map(({ change }) => change)],
    updates: settings.every(({ key }) => key in UPDATED) ? updates : undefined,
  };
};

const createFrom =
  ({ params, comparisons }: Wanted, references: References): Create =>
  (name, image, start) => {
    const { Config, HostConfig } = requestOf(params, references);
    const { networks = [] } = params;
    // Engines before 25 take only one network in the request.
    const [first, ...others] = networks;
    const body = {
      ...defined(Config),
      Image: image,
      ...(Object.keys(defined(HostConfig)).length > 0 && { HostConfig: defined(HostConfig) }),
      NetworkingConfig: { EndpointsConfig: first === undefined ? {} : { [first.name]: endpointOf(first) } },
    };
    const mode = string(HostConfig['NetworkMode'] ?? 'default');
    const isIsolated = params.networks?.length === 0 && comparisons('networks') === 'strict' && !mode.startsWith('container:');
    const commands = [
      post(`${apiVersionFor(networks)}/containers/create?name=${encodeURIComponent(name)}`, body),
      ...others.map(network => connectCommand(name, network)),
      ...(isIsolated ? [sh`docker network disconnect -- ${mode === 'default' ? 'bridge' : mode} ${name}`] : []),
      ...(start ? [sh`docker start -- ${name}`] : []),
    ];
    const shared = ambiguousNames(
      new Map([
        ['--network', [mode]],
        ['--pid', [HostConfig['PidMode'], HostConfig['IpcMode']].map(namespace => string(namespace ?? null))],
        ['--volumes-from', params.volumes_from ?? []],
      ]),
    );
    // The engine would look for the first network only when the container starts.
    const network = [...shared.network, ...networks.map(one => one.name).filter(one => !isId(one) && one !== 'default')];
    return { script: commands.join(' &&\n'), isAutoRemoved: params.auto_remove === true, requiredNames: { ...shared, network } };
  };

export const dockerContainer = definePrepared<Seen, Wanted, ContainerPlan>()({
  name: 'docker_container',
  collections: ['community.docker'],
  summary: 'Manage a Docker container. Options that are not specified are not compared.',
  args,
  aliases: ALIASES,
  disruptive: true,
  reach: 'world',
  prepare(params): Wanted {
    const { name, state, recreate, restart, image = '' } = params;
    // An invalid value fails before anything is probed.
    if (state !== 'absent') requestOf(params, NO_REFERENCES);
    const comparisons = comparisonsOf(params);
    return {
      params,
      comparisons,
      name,
      state,
      recreate,
      restart,
      image: image === '' ? '' : imageName(image),
      pull: pullOf(params.pull),
      stopTimeoutSeconds: params.stop_timeout,
      settleSeconds: Math.max(0, Math.round(params.settle)),
      comparesImage: comparisons('image') !== 'ignore',
      keepsRunning: false,
    };
  },
  observe: wanted => ({ ...observe(wanted), references: wanted.state === 'absent' ? NO_REFERENCES : referenceProbes(wanted.params) }),
  analyze: (wanted, seen) => analyze(wanted, seen, found => driftOf(wanted, seen, found)),
  disturbs,
  act: (wanted, seen, plan) => steps(wanted, seen, plan, createFrom(wanted, seen.references)),
  result(wanted, seen, plan, outputs) {
    const warnings = warningsFor(wanted.params);
    // As in Ansible, check mode assumes that an image is current if only a pull could show otherwise.
    const isAssumedCurrent = outputs === undefined && seen.current.wanted !== undefined && plan.changes.every(({ key }) => key === 'pull');
    return {
      ...result(wanted, seen, plan, outputs),
      ...(isAssumedCurrent && { changed: false }),
      ...(warnings.length > 0 && { warnings }),
    };
  },
});
