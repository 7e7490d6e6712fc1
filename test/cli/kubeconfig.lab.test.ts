import { expect, onTestFinished, test } from 'vitest';
import { folder, kplay } from './_kplay.ts';

const lab = process.env['KPLAY_LAB'];
const DIRECTORY = '/tmp/kubeconfig-test';
const ADMIN_CONF = `clusters: [{name: prod, cluster: {server: "https://api.example", certificate-authority-data: Y2E=}}]
users: [{name: admin, user: {client-certificate-data: Y2VydA==, client-key-data: a2V5}}]
contexts: [{name: admin, context: {cluster: prod, user: admin}}]
current-context: admin
`;

test.runIf(lab !== undefined)('a login that cannot read admin.conf becomes root', async () => {
  const dir = folder({ masters: `[masters]\nh4 kube_dir=${DIRECTORY}\n`, 'admin.conf': ADMIN_CONF });
  const onLab = (...args: readonly string[]) => kplay(dir, [...args, '-i', lab!, '-i', 'masters', '--limit', 'h4']);
  onTestFinished(async () => void (await onLab('exec', 'h4', '-m', 'file', '-a', `path=${DIRECTORY} state=absent`)));
  await onLab('exec', 'h4', '-m', 'copy', '-a', `src=admin.conf dest=${DIRECTORY}/ mode=0600 directory_mode=0700`);

  const withPassword = await onLab('kubeconfig', '-e', 'ansible_user=ops ansible_become_password=secret');
  expect(withPassword).toEqual({ code: 0, stdout: expect.stringContaining('client-key-data: a2V5'), stderr: '' });
  const without = await onLab('kubeconfig', '-e', 'ansible_user=ops');
  expect(without).toEqual({ code: 1, stdout: '', stderr: expect.stringContaining('requires a password') });
});
