import { KplayError } from '../../model/errors.ts';
import { argsOf, bool, choice, float, int, optional, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { parseLine, type RunLine } from './run-line.ts';
import {
  analyze,
  disturbs,
  observe,
  PULLS,
  result,
  type ContainerPlan,
  type ContainerSeen,
  STATES,
  steps,
  type ContainerSpec,
} from './container.ts';
import { checkValues, differences } from './compare.ts';
import { createFrom, updatesFor } from './run-commands.ts';
import { imageName } from './values.ts';

const args = argsOf(() => ({
  command: str.describe('The `docker run …` command as you would run it on the host. A backslash continues it on the next line.'),
  name: optional(str).describe('Name of the container. Unset: the value of --name in the command.'),
  pull: choice(...PULLS)
    .default('missing')
    .describe('Pull policy. `always` checks the registry on every run for a new image under the tag.'),
  state: choice(...STATES)
    .default('started')
    .describe(
      'Desired state. `present` neither starts nor stops the container. `stopped` and `present` create a missing container without starting it.',
    ),
  recreate: bool.default(false).describe('Recreate the container even if its configuration is unchanged.'),
  stop_timeout: optional(int).describe(
    "Seconds to wait for the container to stop before killing it. Unset: the container's stop timeout, or 10.",
  ),
  settle: float.default(2).describe('Seconds that a new container must keep running before the previous container is removed.'),
}));

/** Options that exclude each other, as in docker itself. */
const refuseConflicts = ({ options }: RunLine): void => {
  const restarts = !/^(|no)$/.test(options.get('--restart')?.at(-1) ?? '');
  if (options.get('--rm')?.at(-1) === 'true' && restarts) throw new KplayError('E_ARGS', 'conflicting options: --restart and --rm');
  if (options.get('--detach')?.at(-1) === 'false')
    throw new KplayError('E_ARGS', '--detach=false cannot be used here: the container runs detached');
};

interface Wanted extends ContainerSpec {
  readonly line: RunLine;
}

export const dockerRun = definePrepared<ContainerSeen, Wanted, ContainerPlan>()({
  name: 'docker_run',
  summary: 'Manage a container from its `docker run` command, and recreate it only if its configuration differs.',
  args,
  freeForm: 'command',
  disruptive: true,
  reach: 'world',
  prepare(params): Wanted {
    const parsed = parseLine(params.command);
    refuseConflicts(parsed);
    const said = parsed.options.get('--name')?.at(-1);
    const name = params.name ?? said;
    if (name === undefined)
      throw new KplayError('E_ARGS', 'the docker run command has no --name, and name is not set', { hint: 'add --name' });
    if (said !== undefined && said !== name) throw new KplayError('E_ARGS', `--name is ${said}, but name is ${name}`);
    const line = { ...parsed, image: imageName(parsed.image), options: new Map([...parsed.options, ['--name', [name]]]) };
    checkValues(line, name);
    const { stop_timeout, settle, ...rest } = params;
    const pulls = parsed.options.get('--pull')?.at(-1);
    return {
      ...rest,
      name,
      line: { ...line, options: new Map([...line.options].filter(([option]) => option !== '--pull' && option !== '--detach')) },
      pull: pulls === 'always' || pulls === 'never' ? pulls : params.pull,
      image: line.image,
      platform: line.options.get('--platform')?.at(-1),
      restart: false,
      comparesImage: true,
      keepsRunning: true,
      settleSeconds: Math.max(0, Math.round(settle)),
      stopTimeoutSeconds: stop_timeout,
    };
  },
  observe,
  analyze: (wanted, seen) =>
    analyze(wanted, seen, found => {
      const changes = differences(wanted.line, wanted.name, seen.current);
      return { changes, updates: updatesFor(wanted.line, found, changes) };
    }),
  disturbs,
  act: (wanted, seen, plan) => steps(wanted, seen, plan, createFrom(wanted.line)),
  result,
});
