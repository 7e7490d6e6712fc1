import type * as z from 'zod';
import type { Changes, Fields } from '../../model/module.ts';
import { dig, type Inspected, volume } from '../../hosts/probes/docker.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { argsOf, choice, dict, optional, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { inspected } from './inspected.ts';
import { labelsOf, optionsOf } from './named-values.ts';

const args = argsOf(() => ({
  volume_name: str.describe('Name of the volume.'),
  state: choice('present', 'absent').default('present').describe('Desired state.'),
  driver: str.default('local').describe('Volume driver.'),
  driver_options: dict.default({}).describe('Driver options.'),
  labels: optional(dict).describe('Labels.'),
  recreate: choice('always', 'never', 'options-changed')
    .default('never')
    .describe('When to delete an existing volume, with all its data, and recreate it.'),
}));
type Args = z.output<typeof args>;

interface Wanted extends Args {
  readonly check: boolean;
}
interface Plan {
  readonly changes: Changes;
  readonly isRemoved: boolean;
  readonly isCreated: boolean;
}

const differences = ({ driver, driver_options, labels }: Args, found: Inspected): Changes => [
  ...(driver === dig(found, 'Driver') ? [] : [{ key: 'driver', before: dig(found, 'Driver'), after: driver }]),
  ...optionsOf(driver_options).flatMap(([name, after]) => {
    const before = dig(found, 'Options', name);
    return before === after ? [] : [{ key: `driver_options.${name}`, before, after }];
  }),
  ...labelsOf(labels ?? {}).flatMap(([name, after]) => {
    const before = dig(found, 'Labels', name);
    return before === after ? [] : [{ key: `labels.${name}`, before, after }];
  }),
];

/** community.docker.docker_volume. */
export const dockerVolume = definePrepared<Inspected | undefined, Wanted, Plan>()({
  name: 'docker_volume',
  collections: ['community.docker'],
  summary: 'Manage a Docker volume.',
  args,
  aliases: { name: 'volume_name' },
  reach: 'host',
  prepare(params, { check }): Wanted {
    labelsOf(params.labels ?? {});
    return { ...params, check };
  },
  observe: ({ volume_name }) => ({ kind: volume, subject: volume_name }),

  analyze(wanted, found): Plan {
    const { state, recreate } = wanted;
    const isThere = found !== undefined;
    if (state === 'absent')
      return { changes: isThere ? [{ key: 'exists', before: true, after: false }] : [], isRemoved: isThere, isCreated: false };
    if (!isThere) return { changes: [{ key: 'exists', before: false, after: true }], isRemoved: false, isCreated: true };
    const differs = recreate === 'never' ? [] : differences(wanted, found);
    const isRenewed = recreate === 'always' || differs.length > 0;
    const changes = isRenewed && differs.length === 0 ? [{ key: 'recreate', before: false, after: true }] : differs;
    return { changes, isRemoved: isRenewed, isCreated: isRenewed };
  },

  act({ volume_name: name, driver, driver_options, labels }, _found, { isRemoved, isCreated }) {
    const options = [
      `--driver=${driver}`,
      ...optionsOf(driver_options).map(([option, value]) => `--opt=${option}=${value}`),
      ...labelsOf(labels ?? {}).map(([label, value]) => `--label=${label}=${value}`),
    ];
    const acts = [
      ...(isRemoved ? [sh`docker volume rm -- ${name} >&2`] : []),
      ...(isCreated ? [sh`docker volume create ${options} -- ${name} >&2`, sh`docker volume inspect -- ${name}`] : []),
    ];
    return [{ script: ['set -e', ...acts].join('\n') }];
  },

  result({ volume_name: name, driver, state, check }, found, { isRemoved, isCreated }, outputs): Fields {
    const actions = [
      ...(isRemoved ? [`Removed volume ${name}`] : []),
      ...(isCreated ? [`Created volume ${name} with driver ${driver}`] : []),
    ];
    return {
      ...((check || state === 'absent') && { actions }),
      ...(state === 'present' && { volume: inspected(outputs?.at(-1)) ?? found ?? null }),
    };
  },
});
