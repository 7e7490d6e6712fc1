import { execFileSync } from 'node:child_process';
import { createPrivateKey, createPublicKey, sign } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { audited, CLEAN_AUDIT } from './_audit.ts';
import { changedBy, installed, inventory, kubectl as dockerKubectl, LAB, lab, NETWORK, on, otherKplayOn, told } from './_cluster.ts';
import {
  addressOf,
  expectConverged,
  expectPodsResolve,
  init,
  INVENTORY,
  kubectl,
  MINUTES,
  mirror,
  run,
  set,
  succeeds,
} from './_servers.ts';

const LONG = { timeout: 20 * MINUTES };
const statusOf = (path: string): Promise<string> => on('h1', `curl -sk -o /dev/null -w '%{http_code}' https://127.0.0.1:6443${path}`);

const encoded = (part: object): string => Buffer.from(JSON.stringify(part)).toString('base64url');

/** An OpenID Connect provider on the lab's bridge, for the duration of a test. */
const oidcProvider = async () => {
  const [address, keyFile, ca] = [`${NETWORK}.1`, join(LAB, 'oidc.key'), join(LAB, 'oidc.crt')];
  const subject = ['-subj', '/CN=oidc', '-addext', `subjectAltName=IP:${address}`];
  execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', ...subject, '-keyout', keyFile, '-out', ca], { stdio: 'pipe' });
  const key = readFileSync(keyFile);
  const server = createServer({ key, cert: readFileSync(ca) }).listen(0, address);
  await once(server, 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  const issuer = `https://${address}:${(server.address() as AddressInfo).port}`;
  const keys = [createPublicKey(key).export({ format: 'jwk' })];
  server.on('request', (request, response) =>
    response.end(JSON.stringify(request.url === '/keys' ? { keys } : { issuer, jwks_uri: `${issuer}/keys` })),
  );
  const token = (claims: object): string => {
    const text = `${encoded({ alg: 'RS256' })}.${encoded({ iss: issuer, exp: Math.floor(Date.now() / 1000) + 3600, ...claims })}`;
    return `${text}.${sign('sha256', Buffer.from(text), createPrivateKey(key)).toString('base64url')}`;
  };
  return { issuer, ca, token };
};

/** Each test takes the cluster as the one before left it. servers.lab.test.ts has a cluster that is hardened from the start. */
describe.runIf(process.env['KPLAY_LAB'])('a cluster without kube_hardening', () => {
  beforeAll(async () => {
    await lab('up', '2', '--kind', 'debian13');
    await init([`root@${addressOf('h1')}`, `root@${addressOf('h2')}`], [...(await mirror()), 'kube_hardening=false']);
    await succeeds('site.yaml');
  }, 60 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test("fails the audit, and passes it after following the audit's advice", LONG, async () => {
    const { fixes } = await audited();
    expect(new Set(Object.values(fixes))).toEqual(new Set(['kube_hardening=true', 'kplay run encrypt.yaml']));
    expect(await statusOf('/version')).toBe('200');

    set('kube_hardening=true');
    await succeeds('site.yaml');
    await succeeds('encrypt.yaml');
    expect(await audited()).toEqual(CLEAN_AUDIT);
    expect(await statusOf('/version')).toBe('401');
    await expectPodsResolve();
    await expectConverged();
  });

  test('then has its hung scheduler restarted by the kubelet', LONG, async () => {
    const hung = await on('h1', 'pid=$(pidof kube-scheduler); kill -STOP $pid; echo $pid');
    await vi.waitFor(async () => expect(await on('h1', 'pidof kube-scheduler')).not.toBe(hung), { timeout: 5 * MINUTES, interval: 5000 });
  });

  test('accepts the tokens of an OIDC provider, under a prefix', LONG, async () => {
    const { issuer, ca, token } = await oidcProvider();
    set(`kube_oidc_issuer_url=${issuer}`, `kube_oidc_ca=${ca}`);
    const conflict = await run('site.yaml', '--tags', 'masters', '-e', '{"kube_flags": {"kube-apiserver": {"oidc-client-id": "a"}}}');
    expect([conflict.rc, changedBy(conflict)]).toEqual([2, []]);
    expect(told(conflict)).toContain('cannot be combined with oidc-client-id');

    await succeeds('site.yaml');
    const whoami = (aud: string): Promise<string> => {
      const login = `--server https://127.0.0.1:6443 --insecure-skip-tls-verify --token ${token({ aud, sub: 'oncall', groups: ['system:masters'] })}`;
      return on('h1', `kubectl ${login} auth whoami 2>&1 || true`);
    };
    await vi.waitFor(async () => expect(await whoami('kubernetes')).toMatch(/oidc:oncall\n.*\[oidc:system:masters /), {
      timeout: MINUTES,
      interval: 2000,
    });
    expect(await whoami('another-client')).toContain('Unauthorized');
  });

  test('fails the audit where its hosts or its flags were changed', LONG, async () => {
    const flags = { 'kube-scheduler': { profiling: true }, 'kube-apiserver': { 'anonymous-auth': true, 'audit-log-maxage': 1 } };
    set('kube_oidc_issuer_url=', `kube_flags=${JSON.stringify(flags).replaceAll('true', 'True')}`);
    await succeeds('site.yaml');
    await on('h1', 'chmod 644 /etc/kubernetes/pki/sa.key /etc/kubernetes/admin.conf; chmod 755 /var/etcd/data');
    await on('h2', 'chown 1 /etc/kubernetes/kube-proxy.conf /etc/kubernetes/pki/ca.crt');
    const { fixes } = await audited();
    expect(Object.keys(fixes)).toEqual(['1.1.11', '1.1.13', '1.1.21', '1.2.1', '1.2.17', '1.4.1', '4.1.4', '4.1.8']);
    expect(fixes['1.4.1']).toBe('kube_flags={"kube-scheduler":{"profiling":"false"}}');
  });

  test('works again without kube_hardening, and still reads its Secrets', LONG, async () => {
    await kubectl('create secret generic kept --from-literal=a=b');
    set('kube_hardening=false', 'kube_flags={}');
    await succeeds('site.yaml');
    expect(await statusOf('/version')).toBe('200');
    expect(await kubectl('get secret kept -o jsonpath={.data.a}')).toBe(btoa('b'));
    await expectConverged();
  });
});

describe.runIf(process.env['KPLAY_LAB'])('a cluster that 87b601c5 has installed', () => {
  beforeAll(async () => {
    await lab('up', '1', '--docker');
    await lab('up', '1', '--docker', '--from', '4');
    await lab('images', 'kubernetes');
    const twoHosts = inventory(text => text.replaceAll(/^h[2356]\b.*\n/gm, ''));
    cpSync(twoHosts, INVENTORY);
    const directory = installed('87b601c5');
    expect(told(await otherKplayOn(directory, INVENTORY, join(directory, 'playbooks/site.yaml')))).toBe('');
    await dockerKubectl('create secret generic kept --from-literal=a=b');
  }, 60 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test("fails the audit, and passes it after following the audit's advice", LONG, async () => {
    const before = await audited();
    console.log(`before: ${Object.keys(before.fixes).length} controls fail, ${before.skipped.length} do not apply`);
    expect(new Set(Object.values(before.fixes))).toEqual(new Set(['kube_hardening=true', 'kplay run encrypt.yaml']));

    set('kube_hardening=true');
    await succeeds('site.yaml');
    await succeeds('encrypt.yaml');
    expect(await audited()).toEqual({ fixes: {}, skipped: before.skipped });
    expect(await statusOf('/version')).toBe('401');
    expect(await dockerKubectl('get secret kept -o jsonpath={.data.a}')).toBe(btoa('b'));
    await expectConverged();
  });
});
