import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll } from 'vitest';
import { NETWORK } from '../cluster/_cluster.ts';

/** One alert of a message to Alertmanager's webhook, and the path that it came to. */
export interface Alert {
  readonly status: 'firing' | 'resolved';
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly startsAt: string;
  readonly fingerprint: string;
  readonly path: string;
}

export interface Receiver {
  /** All that came, in its order. */
  readonly alerts: readonly Alert[];
  /** Those whose end has not come. */
  readonly firing: () => readonly Alert[];
}

const PORT = 19_093;
/** `metrics_webhook` of a lab: at its gateway, which is this machine. */
export const WEBHOOK = `http://${NETWORK}.1:${PORT}/alerts`;

/** A server that takes alerts, and does not listen yet. */
export const alertServer = (): Receiver & { readonly server: ReturnType<typeof createServer> } => {
  const alerts: Alert[] = [];
  const server = createServer((request, response) => {
    void json(request).then(message => {
      for (const alert of (message as Pick<Receiver, 'alerts'>).alerts) alerts.push({ ...alert, path: request.url ?? '' });
      return response.setHeader('Connection', 'close').end();
    });
  });
  const firing = (): readonly Alert[] =>
    [...new Map(alerts.map(alert => [alert.fingerprint, alert])).values()].filter(({ status }) => status === 'firing');
  return { server, alerts, firing };
};

/** Listens at WEBHOOK for the tests of the suite that calls this, after whatever brings its lab up. */
export const receiver = (): Receiver => {
  const { server, ...received } = alertServer();
  beforeAll(async () => void (await once(server.listen(PORT, `${NETWORK}.1`), 'listening')));
  afterAll(() => void server.close());
  return received;
};
