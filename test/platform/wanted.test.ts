import { expect, test } from 'vitest';
import { folder, kplay } from '../cli/_kplay.ts';

/** This machine stands in for a master: all of these end before anybody is asked. */
const HOSTS =
  '[masters]\nh1 ansible_connection=local\n[nodes]\n[builders]\nh1\n[all:vars]\nkube_version=1.33.4\nkube_vip=127.0.0.100\nregistry=127.0.0.1:1\nkube_api_port=1\n';
const run = (playbook: string, vars: object): ReturnType<typeof kplay> =>
  kplay(folder({ sit: HOSTS }), ['run', '-i', 'sit', playbook, '-e', JSON.stringify(vars)]);

const ingress = { platform_parts: ['ingress'], ingress_address: '127.0.0.101', ingress_domain: 'apps.test' };
const addons = { platform_parts: ['addons'] };
const shop = (said: object = {}): object => ({ app: 'shop', version: '1', apps: { shop: said } });

test('all is off until an inventory asks for it', async () => {
  const { code, stdout, stderr } = await run('platform.yaml', {});
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(stdout).toContain('changed=0');
});

test.for<[playbook: string, why: string, vars: object]>([
  ['platform.yaml', 'platform_parts must be a list of', { platform_parts: ['log'] }],
  ['platform.yaml', 'platform_parts must be a list of', { platform_parts: { logs: true } }],
  ['platform.yaml', 'Take ingress out of platform_parts', { ...ingress, remove: 'ingress' }],
  ['platform.yaml', 'Set ingress_address', { ...ingress, ingress_address: '' }],
  ['platform.yaml', 'is already used', { ...ingress, ingress_address: '127.0.0.100' }],
  ['platform.yaml', 'cannot use the reserved ports', { ...ingress, ingress_tcp: { 2379: 30001 } }],
  ['platform.yaml', 'ingress_tcp must be a dict of ports', { ...ingress, ingress_tcp: { 5432: 'db' } }],
  ['platform.yaml', 'needs Kubernetes 1.31 or newer', { ...addons, kube_version: '1.30.9' }],
  ['platform.yaml', '0.10 is not known', { ...addons, addons_metrics_server_version: '0.10.0' }],
  ['platform.yaml', 'Set addons_dashboard_image', { ...addons, addons: ['dashboard'] }],
  ['build.yaml', 'source is not set', shop()],
  ['build.yaml', 'needs a stack', shop({ stack: 'cobol' })],
  ['deploy.yaml', 'Pass -e app=NAME', {}],
  ['deploy.yaml', 'version is not set', { ...shop(), version: undefined }],
  ['deploy.yaml', 'version must be an image tag', { ...shop(), version: '1; reboot' }],
  ['deploy.yaml', 'shop has the unknown setting replica (did you mean', shop({ replica: 3 })],
  ['deploy.yaml', 'from 0 to 100', { ...shop(), weight: '10%' }],
  ['deploy.yaml', 'A canary needs the ingress', { ...shop(), weight: 10 }],
  ['deploy.yaml', 'autoscale needs min and max', shop({ autoscale: { min: 3, max: 2 } })],
  ['deploy.yaml', 'supports only rolling updates', shop({ chart: '.', strategy: 'blue-green' })],
])('%s refuses: %s', async ([playbook, why, vars]) => {
  const { code, stdout, stderr } = await run(playbook, vars);
  expect(stdout, stderr).toContain(why);
  expect([code, stdout]).toEqual([2, expect.stringContaining('changed=0')]);
});
