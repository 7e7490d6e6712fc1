import type { Task } from '../../ansible/playbook/types.ts';
import { KplayError } from '../../model/errors.ts';
import { firstFalseCondition } from '../evaluate/conditions.ts';
import { syncDisks } from '../remote/disk-sync.ts';
import { connect, placementOf } from '../state/task-on-host.ts';
import { HostEnded, PlayEnded } from './control-flow.ts';
import type { Cursor, HostRun, Next } from './cursor.ts';
import type { Round } from './lockstep.ts';

/** `meta` tasks control the run itself and have no result (ansible.builtin.meta). */
export const runMeta = async (hostRun: HostRun, task: Task, round: Round, cursor: Cursor): Promise<Next | undefined> => {
  const { batch, host } = hostRun;
  const verb = String(task.args.get('_raw_params')?.value ?? '').trim();
  const isConditional = !task.implicit && !UNCONDITIONAL.includes(verb);
  if (!task.implicit && !isConditional && task.when.length > 0)
    batch.context.warnOnce(`${verb} task does not support when conditional`, task.at);
  const isUnmet = (): boolean =>
    isConditional && firstFalseCondition(task.when, batch.variables.scope(host, task), batch.context.templating) !== undefined;
  // The first host decides for actions that affect all hosts.
  const skipped = PER_HOST.includes(verb) ? isUnmet() : round.shared('skipped', isUnmet);
  if (!task.implicit) report(hostRun, task, cursor, round, verb, skipped);
  if (skipped) return undefined;
  const act = verbs[verb];
  if (!act) throw new KplayError('E_SYNTAX', `invalid meta action requested: ${verb}`, { at: task.at });
  if (['end_host', 'end_play', 'end_batch'].includes(verb)) hostRun.pending?.drop();
  return (await act(hostRun, task, cursor, round)) ?? undefined;
};

/** As in Ansible, these run whatever their `when` evaluates to. */
const UNCONDITIONAL: readonly string[] = ['noop', 'refresh_inventory', 'reset_connection'];
/** These run and are reported for each host; the others only once. */
const PER_HOST: readonly string[] = ['noop', 'flush_handlers', 'end_host', 'end_role', 'reset_connection', 'role_complete'];

/** Ansible's messages for each action: when it runs, and when its condition is false. */
const MESSAGES: Readonly<Record<string, readonly [string, string?]>> = {
  flush_handlers: ['triggered running handlers for HOST', ', not running handlers for HOST'],
  refresh_inventory: ['inventory successfully refreshed'],
  clear_facts: ['facts cleared', ', not clearing facts and fact cache for HOST'],
  clear_host_errors: ['cleared host errors', ', not clearing host error state for HOST'],
  end_batch: ['ending batch', ', continuing current batch'],
  end_play: ['ending play', ', continuing play'],
  end_host: ['ending play for HOST', ', continuing execution for HOST'],
  end_role: ['ending role ROLE for HOST', 'continuing role ROLE for HOST'],
  reset_connection: ['reset connection'],
};
const report = ({ batch, host }: HostRun, task: Task, { handler }: Cursor, round: Round, verb: string, skipped: boolean): void => {
  if (round.hosts[0] !== host.name && !PER_HOST.includes(verb)) return;
  const info = round.shared('info', () => batch.context.taskInfo(task, batch.number, batch.variables.keywords(host, task).name(), handler));
  const named = (text: string): string => text.replace('ROLE', () => task.role?.name ?? '').replace('HOST', () => host.name);
  const [done = verb, otherwise = ''] = MESSAGES[verb] ?? [];
  const reason = `${verb} conditional evaluated to False${named(otherwise)}`;
  // Only for end_host does Ansible repeat the reason in the message.
  const ended = verb === 'end_host' ? reason.replace('False', 'false') : verb;
  batch.context.io.emit({
    type: 'meta',
    task: info,
    host: host.name,
    message: skipped ? ended : named(done),
    ...(skipped && { skipReason: reason }),
  });
};

const verbs: Readonly<Record<string, (hostRun: HostRun, task: Task, cursor: Cursor, round: Round) => void | Next | Promise<void>>> = {
  noop: () => undefined,
  flush_handlers: (hostRun, task, cursor) => {
    if (cursor.handler) throw new KplayError('E_SYNTAX', 'flush_handlers cannot be used as a handler', { at: task.at });
    return () => hostRun.flush(cursor.path);
  },
  role_complete: ({ host }, task) => host.completeRole(task.role!.key),
  clear_facts: ({ host }) => host.forgetFacts(),
  clear_host_errors: ({ batch }) => batch.hosts.forEach(host => host.clearErrors()),
  end_role: ({ host }, task) => host.endRole(task.role!),
  end_host: () => {
    throw new HostEnded('end_host');
  },
  end_play: () => {
    throw new PlayEnded('end_play');
  },
  end_batch: ({ batch }) => {
    batch.lockstep.end(new HostEnded('end_batch'));
    throw new HostEnded('end_batch');
  },
  reset_connection: async ({ batch, host }, task) => {
    const { context, variables } = batch;
    const subject = { context, variables, host, task, scope: variables.scope(host, task) };
    // Ansible's connection plugins connect for each task.
    if (placementOf(subject).address.connection === 'plugin') return;
    const { target } = await connect(subject);
    await syncDisks(context, host.name);
    await context.targets.reset(target);
  },
  refresh_inventory: ({ batch }, _task, _cursor, round) => void round.shared('refreshed', () => batch.context.project.refreshInventory?.()),
};
/** What a playbook may write after `meta:`. */
export const metaVerbs = (): readonly string[] => Object.keys(verbs).filter(verb => verb !== 'role_complete');
