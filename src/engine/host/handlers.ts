import { KplayError } from '../../model/errors.ts';
import type { TaskInfo } from '../../model/event.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import type { Batch } from './batch.ts';
import type { HostState } from '../state/host-state.ts';

/**
 * Records a changed task's notifications. They are matched with handlers at the flush, because includes may add handlers until then. A
 * handler's own notifications are matched at once.
 */
export const notify = (batch: Batch, host: HostState, task: Task, info: TaskInfo, names: readonly string[]): void => {
  for (const name of names) {
    const handlers = handlersFor(batch, host, name);
    if (handlers.length === 0) missing(batch, task, name);
    const isKnown = (handler: Task): boolean => (info.handler ? host.notified.has(handler) : host.notifications.has(name));
    for (const handler of handlers.filter(each => !isKnown(each))) {
      const parts = [handler.role?.name, nameOf(batch, host, handler) ?? handler.action];
      const title = parts.filter(part => part !== undefined).join(' : ');
      batch.context.io.emit({ type: 'notified', task: info, host: host.name, handler: title });
    }
    if (info.handler) for (const handler of handlers) host.notified.add(handler);
    else host.notifications.add(name);
  }
};

/** Finds the handlers that a flush is to run. */
export const resolveNotifications = (batch: Batch, host: HostState): void => {
  for (const name of host.notifications) for (const handler of handlersFor(batch, host, name)) host.notified.add(handler);
  host.notifications.clear();
};

const missing = ({ context: { config, io } }: Batch, { at }: Task, name: string): void => {
  const message = `The requested handler '${name}' was not found in either the main handlers list nor in the listening handlers list`;
  if (config.errorOnMissingHandler !== false) throw new KplayError('E_SYNTAX', message, { at });
  io.emit({ type: 'warning', message, at });
};

/**
 * The first handler with this name, searching the handler lists from last to first, and all handlers that listen to it. Of listeners with
 * the same name, only the first counts (ansible.plugins.strategy.StrategyBase.search_handlers_by_notification).
 */
export const handlersFor = (batch: Batch, host: HostState, name: string): readonly Task[] => {
  const handlers = batch.handlers.toReversed().flat();
  const chosen = handlers.find(handler => {
    const own = nameOf(batch, host, handler);
    return own !== undefined && (own === name || (handler.role !== undefined && `${handler.role.name} : ${own}` === name));
  });
  const listening = new Map(
    handlers
      .filter(({ listen }) => listen.includes(name))
      .toReversed()
      .map(handler => [handler.name?.value ?? handler, handler]),
  );
  return [...(chosen ? [chosen] : []), ...listening.values()];
};

/** A handler's name; undefined where it has none, or one that cannot be templated: then only its `listen` topics count. */
export const nameOf = ({ variables, context }: Batch, host: HostState, handler: Task): string | undefined => {
  const { name, listen } = handler;
  if (!name) return undefined;
  try {
    return variables.keywords(host, handler).text(name);
  } catch (error) {
    if (!(error instanceof KplayError)) throw error;
    const message = `Handler '${name.value}' is unusable because it has no listen topics and the name could not be templated. The error: ${error.message}`;
    if (listen.length === 0 && !context.unusable.has(name.value)) context.io.emit({ type: 'warning', message, at: name.at });
    context.unusable.add(name.value);
    return undefined;
  }
};
