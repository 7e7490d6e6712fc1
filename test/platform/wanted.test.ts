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
  ['platform.yaml', 'platform_parts is a list of', { platform_parts: ['log'] }],
  ['platform.yaml', 'platform_parts is a list of', { platform_parts: 'logs' }],
  ['platform.yaml', 'take ingress out of platform_parts', { ...ingress, remove: 'ingress' }],
  ['platform.yaml', 'must say ingress_address', { ...ingress, ingress_address: '' }],
  ['platform.yaml', 'is taken', { ...ingress, ingress_address: '127.0.0.100' }],
  ['platform.yaml', 'cannot have the ports', { ...ingress, ingress_tcp: { 2379: 30001 } }],
  ['platform.yaml', 'from ports to node ports', { ...ingress, ingress_tcp: { 5432: 'db' } }],
  ['platform.yaml', 'needs Kubernetes 1.31 or newer', { ...addons, kube_version: '1.30.9' }],
  ['platform.yaml', '0.10 is not known', { ...addons, addons_metrics_server_version: '0.10.0' }],
  ['platform.yaml', 'must say addons_dashboard_image', { ...addons, addons: ['dashboard'] }],
  ['build.yaml', 'source is not set', shop()],
  ['build.yaml', 'needs a stack', shop({ stack: 'cobol' })],
  ['deploy.yaml', 'which application?', {}],
  ['deploy.yaml', 'which version?', { ...shop(), version: undefined }],
  ['deploy.yaml', "a version is an image's tag", { ...shop(), version: '1; reboot' }],
  ['deploy.yaml', 'shop says replica,', shop({ replica: 3 })],
  ['deploy.yaml', 'from 0 to 100', { ...shop(), weight: '10%' }],
  ['deploy.yaml', 'a weight needs the ingress', { ...shop(), weight: 10 }],
  ['deploy.yaml', 'autoscale needs min and max', shop({ autoscale: { min: 3, max: 2 } })],
  ['deploy.yaml', 'can only roll', shop({ chart: '.', strategy: 'blue-green' })],
])('%s refuses: %s', async ([playbook, why, vars]) => {
  const { code, stdout, stderr } = await run(playbook, vars);
  expect(stdout + stderr).toContain(why);
  expect([code, stdout]).toEqual([2, expect.stringContaining('changed=0')]);
});
