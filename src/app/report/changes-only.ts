import type { Event, Status } from '../../model/event.ts';

const REPORTED: ReadonlySet<Status> = new Set(['changed', 'failed', 'unreachable']);

/**
 * Passes on only changes and failures with their plays and tasks, warnings, and the recap of the affected hosts. A run without
 * any of these produces no events.
 */
export const changesOnly = (pass: (event: Event) => void): ((event: Event) => void) => {
  /** The current play and task, as long as they have not been passed on. */
  let play: Event | undefined;
  let task: Event | undefined;
  const passWithTask = (event: Event): void => {
    if (play) pass(play);
    if (task) pass(task);
    play = task = undefined;
    pass(event);
  };
  return event => {
    switch (event.type) {
      case 'play-start':
        play = event;
        task = undefined;
        return;
      case 'task-start':
        task = event;
        return;
      case 'item':
      case 'outcome':
        if (REPORTED.has(event.outcome.status)) passWithTask(event);
        return;
      case 'warning':
      case 'unknown-outcome':
        return pass(event);
      case 'recap': {
        const hosts = Object.entries(event.hosts).filter(([, counts]) => counts.changed + counts.failed + counts.unreachable > 0);
        if (hosts.length > 0) pass({ ...event, hosts: Object.fromEntries(hosts) });
      }
    }
  };
};
