import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { changedBy, everywhere, type Host, kubectl, LAB, lab, NETWORK, on, type Run, told } from '../cluster/_cluster.ts';
import { applyByHand, crash, DIRECT, eventually, leftOf, pullPlug, REGISTRY } from './_objects.ts';
import { expectRefusal, MINUTES, smallCluster, twice, withVars } from './_platform.ts';
import { INGRESS, visit, visitsDuring } from './_visitors.ts';

const HOSTS = ['h4', 'h5'] as const;
const site = (port: unknown): object => ({
  apiVersion: 'projectcontour.io/v1',
  kind: 'HTTPProxy',
  metadata: { name: 'page' },
  spec: {
    virtualhost: { fqdn: 'page.apps.test', tls: { secretName: 'kplay-ingress/site' } },
    routes: [{ services: [{ name: 'page', port }] }],
  },
});
const holder = async (): Promise<Host> => ((await on('h4', `ip -o address show to ${INGRESS.ingress_address}`)) === '' ? 'h5' : 'h4');
const envoys = (): Promise<string> => kubectl('get pods -n kplay-ingress -l app.kubernetes.io/name=envoy --no-headers');
const twoReady = (): Promise<void> => eventually(async () => expect(await envoys()).toMatch(/^(\S+ +2\/2 +Running.*\n?){2}$/));

describe.runIf(process.env['KPLAY_LAB'])('ingress', { timeout: 15 * MINUTES }, () => {
  const kplay = smallCluster(['ingress'], {
    groups: { ingresses: HOSTS },
    vars: { ...DIRECT, platform_parts: ['ingress'], ...INGRESS, ingress_tcp: { 5432: 30032 } },
  });
  const platform = (vars = {}, ...args: readonly string[]): Promise<Run> =>
    kplay('platform.yaml', '--tags', 'ingress', ...withVars(vars), ...args);

  test('a check shows what would be, and makes nothing', async () => {
    const check = await platform({}, '--check', '--diff');
    expect([told(check), await leftOf('platform-ingress')]).toEqual(['', '']);
    expect(changedBy(check)).toContain('h1 Apply the ingress controller');
  });

  test('a site is reached by its name over TLS, and a port by TCP', async () => {
    await twice('ingress', platform);
    await kubectl(`run page --image=${REGISTRY}/root/web:1 --labels=app=page --overrides='{"spec":{"nodeName":"h1"}}'`);
    await kubectl('create service nodeport page --tcp=80:8080 --node-port=30032');
    await expect(applyByHand(site('http'))).rejects.toThrow('must be of type integer');
    await applyByHand(site(80));
    expect((await eventually(() => visit('page'))).page).toBe('page');
    expect(await (await eventually(() => fetch(`http://${INGRESS.ingress_address}:5432/`))).text()).toBe('page\n');
    const logged = (): Promise<string> => kubectl('logs -n kplay-ingress -l app.kubernetes.io/name=envoy -c envoy');
    await eventually(async () => expect(await logged(), "the client's address").toContain(`"${NETWORK}.1"`));
  });

  test('what cannot work is refused', async () => {
    expectRefusal(await platform({ ingress_memory: '4Ti' }), 'too little memory');
    expectRefusal(
      await platform({ ingress_certificate: join(LAB, 'pki/admin.crt'), ingress_key: join(LAB, 'pki/sa.key') }),
      'ingress_key is not the key of ingress_certificate',
    );
    expectRefusal(await platform({ platform_parts: [], remove: 'ingress' }), 'still serves page.apps.test');
  });

  test('new certificates and another Envoy fail no request', async () => {
    const { serial } = await visit('page');
    const { failures } = await visitsDuring('page', async () => {
      await twice('renewal', () => platform({ ingress_days: 800, ingress_renew_days: 400 }));
      await eventually(async () => expect((await visit('page')).serial).not.toBe(serial));
      await twice('upgrade', () => platform({ ingress_envoy_version: '1.39.3' }));
      await twoReady();
    });
    expect(failures).toEqual([]);
  });

  test('an Envoy that is killed costs only the requests that it had', async () => {
    const { failures } = await visitsDuring('page', async () => {
      await crash(await holder(), 'envoy');
      await eventually(async () => expect(await envoys()).toContain('ago)'));
      await twoReady();
    });
    expect(failures.length).toBeLessThanOrEqual(2);
  });

  test('the address outlives the host that has it', async () => {
    const lost = await holder();
    await visitsDuring('page', async () => {
      await pullPlug(lost);
      const from = performance.now();
      await eventually(() => visit('page'));
      console.log(`answered again after ${((performance.now() - from) / 1000).toFixed(1)} s`);
    });
    await lab('up', '1', '--docker', '--from', lost.slice(1));
  });

  test('its balancers run under units as well', async () => {
    await twice('units', () => platform({ ingress_envoy_version: '1.39.3', traffic_pattern: 'systemd' }));
    await eventually(() => visit('page'));
  });

  test('removal leaves nothing', async () => {
    await kubectl('delete httpproxy,service,pod page --now');
    await twice('removal', () => platform({ platform_parts: [], remove: 'ingress' }));
    expect(await leftOf('platform-ingress')).toBe('');
    const left = `pidof envoy haproxy keepalived; ip -o address show to ${INGRESS.ingress_address}; find /etc /opt /run -maxdepth 3 -name '*ingress*'`;
    expect(await everywhere(HOSTS, left)).toEqual(['', '']);
  });
});
