import type { Event } from '../../../model/event.ts';
import { place } from '../../../model/source.ts';
import { counted, hasFailed } from '../event-text.ts';
import { failureOf } from '../failure.ts';
import { published } from './result-output.ts';

/** How a `kplay converge` ended. It is the body of the webhook, which docs/guides/reports.md explains. */
export interface WebhookPayload {
  readonly format: 1;
  /** One line for people; chats show it. */
  readonly text: string;
  readonly status: 'converged' | 'repaired' | 'refused' | 'interrupted' | 'failed';
  readonly exitCode: number;
  readonly reason?: string;
  readonly run?: string;
  readonly playbooks: readonly string[];
  readonly controller: string;
  readonly user: string;
  readonly version: string;
  readonly started: string;
  readonly ended: string;
  readonly durationMs: number;
  readonly counts: Readonly<Record<'all' | HostState, number>>;
  readonly hosts: Readonly<Record<HostState, readonly string[]>>;
  readonly failures: readonly Readonly<Record<'host' | 'task' | 'at' | 'message', string>>[];
}
/** `drifted`: the check would change it. `changed`: the repair did. */
const STATES = ['drifted', 'changed', 'failed', 'unreachable'] as const;
type HostState = (typeof STATES)[number];
type Job = Pick<WebhookPayload, 'exitCode' | 'playbooks' | 'controller' | 'user' | 'version' | 'started' | 'ended'>;

const STATUSES: Readonly<Record<number, WebhookPayload['status']>> = { 0: 'converged', 3: 'repaired', 6: 'refused', 130: 'interrupted' };
/** Receivers have limits; Slack's is 40,000 characters. */
const [MAX_NAMES, MAX_FAILURES, MAX_MESSAGE] = [50, 10, 500];

/** Gathers the events of a check and of the repair that may follow it. */
export class WebhookPayloadBuilder {
  #start: Extract<Event, { type: 'run-start' }> | undefined;
  #run: string | undefined;
  #reason: string | undefined;
  readonly #all = new Set<string>();
  readonly #hosts = byState(() => new Set<string>());
  readonly #failures: WebhookPayload['failures'][number][] = [];

  handle(event: Event): void {
    if (event.type === 'run-start') [this.#start, this.#run] = [event, this.#run ?? event.run];
    if (event.type === 'play-start') for (const host of event.hosts) this.#all.add(host);
    if (event.type === 'stopped')
      this.#reason ??= published(event.at ? `${place(event.at)}: ${event.message}` : event.message, MAX_MESSAGE);
    if (event.type !== 'outcome') return;
    const { outcome } = event;
    const { status, host, delegate } = outcome;
    if (status === 'changed') this.#hosts[this.#start?.check === true ? 'drifted' : 'changed'].add(delegate ?? host);
    if (status === 'failed' || status === 'unreachable') this.#hosts[status].add(host);
    if (!hasFailed(outcome) || this.#failures.length === MAX_FAILURES) return;
    const { task, at, message } = failureOf(outcome);
    this.#failures.push({ host, task: published(task, MAX_MESSAGE), at, message: published(message, MAX_MESSAGE) });
  }

  ending(job: Job): WebhookPayload {
    const status = STATUSES[job.exitCode] ?? 'failed';
    const counts = { all: this.#all.size, ...byState(state => this.#hosts[state].size) };
    const told = STATES.filter(state => counts[state] > 0).map(state => `, ${counts[state]} ${state}`);
    const head = `kplay converge ${job.playbooks.join(' ')} on ${job.controller}: ${status}`;
    const text = [head, counts.all > 0 && counted(counts.all, 'host') + told.join(''), this.#reason].filter(Boolean).join('; ');
    return {
      format: 1,
      text: asChatText(text),
      status,
      ...(this.#reason !== undefined && { reason: this.#reason }),
      ...(this.#run !== undefined && { run: this.#run }),
      ...job,
      durationMs: Date.parse(job.ended) - Date.parse(job.started),
      counts,
      hosts: byState(state => [...this.#hosts[state]].toSorted().slice(0, MAX_NAMES)),
      failures: this.#failures,
    };
  }
}

const byState = <T>(make: (state: HostState) => T): Record<HostState, T> =>
  Object.fromEntries(STATES.map(state => [state, make(state)])) as Record<HostState, T>;

/** Chats make links and calls to everybody of `<…>` and `@…`, and a host may have had a part in a reason. */
const asChatText = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('@', '@\u200b');

/**
 * In Prometheus' text format. `name` is a label that tells several jobs of one machine apart. There are no HELP and TYPE lines: converged.yaml writes the first
 * two metrics without them, and node-exporter drops what two files describe differently.
 */
export const metricsText = ({ ended, exitCode, durationMs, counts }: WebhookPayload, name: string): string => {
  const label = `name="${name.replaceAll(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`;
  return [
    `kplay_converge_timestamp_seconds{${label}} ${Math.floor(Date.parse(ended) / 1000)}`,
    `kplay_converge_exit_code{${label}} ${exitCode}`,
    `kplay_converge_duration_seconds{${label}} ${durationMs / 1000}`,
    ...Object.entries(counts).map(([state, count]) => `kplay_converge_hosts{${label},state="${state}"} ${count}`),
    '',
  ].join('\n');
};
