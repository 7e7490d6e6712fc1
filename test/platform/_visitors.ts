import { readFileSync } from 'node:fs';
import { Agent, get } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import type { TLSSocket } from 'node:tls';
import { onTestFinished } from 'vitest';
import { LAB, NETWORK } from '../cluster/_cluster.ts';

export const INGRESS = { ingress_address: `${NETWORK}.101`, ingress_domain: 'apps.test' };

/** A page of `SITE.apps.test`, from one who trusts the platform's authority and no other. Fails with any status but 200. */
export const visit = (site: string, path = '/', agent: Agent | false = false): Promise<{ page: string; serial: string }> =>
  new Promise((resolve, reject) => {
    const headers = { host: `${site}.${INGRESS.ingress_domain}` };
    const ca = readFileSync(join(LAB, 'pki/platform-ca.crt'));
    get({ host: INGRESS.ingress_address, path, headers, ca, agent, signal: AbortSignal.timeout(20_000) }, response => {
      const serial = (response.socket as TLSSocket).getPeerCertificate().serialNumber;
      text(response).then(
        page =>
          response.statusCode === 200 ? resolve({ page: page.trim(), serial }) : reject(new Error(`${response.statusCode} ${page}`)),
        reject,
      );
    }).on('error', reject);
  });

export interface Visits {
  readonly pages: string[];
  readonly failures: string[];
}
/** Two who ask ten times a second while something is done, one on the same connection, one on a new one each time. Neither asks twice. */
export const visitsDuring = async (site: string, work: () => Promise<unknown>): Promise<Visits> => {
  const visits: Visits = { pages: [], failures: [] };
  const done = new AbortController();
  const kept = new Agent({ keepAlive: true });
  onTestFinished(() => done.abort());
  const visitors = [kept, false as const].map(async agent => {
    while (!done.signal.aborted) {
      await visit(site, '/', agent).then(
        ({ page }) => visits.pages.push(page),
        (error: unknown) => visits.failures.push(String(error)),
      );
      await wait(100);
    }
  });
  await work().finally(() => done.abort());
  await Promise.all(visitors);
  kept.destroy();
  console.log(`${site}: ${visits.pages.length} requests answered, ${visits.failures.length} failed`);
  return visits;
};
