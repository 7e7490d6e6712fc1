import type { Task } from '../../ansible/playbook/types.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { Controller, Mode } from '../../model/module.ts';
import { controllerFor } from '../evaluate/controller.ts';
import { type EvaluatedKeywords, Keywords } from '../evaluate/keywords.ts';
import { type Placement, resolvePlacement } from '../evaluate/placement.ts';
import type { Templating } from '../evaluate/templating.ts';
import type { ExecutionContext } from '../remote/targets.ts';
import type { HostState } from './host-state.ts';
import type { RunContext } from './run-context.ts';
import type { Variables } from './variables.ts';

/** A task, a host and the variables that the task sees there: enough to evaluate its keywords and to connect. */
export interface TaskOnHost {
  readonly context: RunContext;
  readonly variables: Variables;
  readonly host: HostState;
  readonly task: Task;
  readonly scope: Scope;
  /** Set by `cacheKeywords`, and valid only for the scope that it was made for. */
  readonly evaluated?: { readonly scope: Scope; readonly keywords: EvaluatedKeywords };
  /** Set by a plan's dry run, which overrides `check_mode` and `diff` and needs to know the machine. */
  readonly dryRun?: { readonly mode: Mode; connected(where: ExecutionContext): void };
}

export const keywordsOf = ({ context, task, scope, evaluated }: TaskOnHost, templar: Templating = context.templating): Keywords =>
  new Keywords(templar, task, () => scope, evaluated?.scope === scope && templar === context.templating ? evaluated.keywords : undefined);

export const modeOf = (subject: TaskOnHost): Mode => {
  if (subject.dryRun) return subject.dryRun.mode;
  const { check, diff } = subject.context.mode;
  const keywords = keywordsOf(subject);
  return { check: keywords.flag('checkMode', check), diff: keywords.flag('diff', diff) };
};

export const controllerOf = ({ variables, task, scope }: TaskOnHost, mode: Mode, templar?: Templating): Controller =>
  controllerFor(task, scope, variables.controllerServices(templar), mode);

/** Where and as which user the task would run. Does not connect. */
export const placementOf = (subject: TaskOnHost, templar?: Templating): Placement => {
  const { context, variables, host, task, scope } = subject;
  return resolvePlacement(host.name, scope, keywordsOf(subject, templar), name => variables.delegateScope(name, task), context.addresses);
};

/** Connects to the host that the task runs on, which may be a delegate. Throws E_CONNECT, E_AUTH or E_HOST_KEY. */
export const connect = async (subject: TaskOnHost, timeoutMs?: number): Promise<ExecutionContext> => {
  const { context, host } = subject;
  const placement = placementOf(subject);
  const address = { ...placement.address, ...(timeoutMs !== undefined && { timeoutMs }) };
  const measure = context.measure(host.name);
  const where = placement.on(await context.targets.reach(address, measure, host.name), measure);
  const passwords = [address.password ?? null, where.become?.password ?? null];
  if (passwords.some(Boolean)) context.secrets.add(`password of ${address.name}`, passwords, 'met');
  subject.dryRun?.connected(where);
  return where;
};
