import { spawn } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { addNode, BUILD_MS, program, startCluster } from '../cluster/kubernetes/_cluster.ts';

const PODS = '/api/v1/namespaces/default/pods';
const SOON = { timeout: 120_000, interval: 250 };
const conditions = (...types: readonly string[]): unknown =>
  expect.arrayContaining(types.map(type => expect.objectContaining({ type, status: 'True' })));

// Needs a lab with a registry where kwok has not been compiled yet.
test("with the role's stages alone, kwok runs nodes and pods on a real API server", { timeout: BUILD_MS }, async () => {
  const kwok = await program('kwok', 'kwok');
  const cluster = await startCluster();
  onTestFinished(() => cluster.stop());
  const args = [`--kubeconfig=${cluster.kubeconfig}`, '--manage-all-nodes', '--node-lease-duration-seconds=40'];
  const child = spawn(kwok, ['--config=playbooks/roles/testcluster/files/kwok-stages.yaml', ...args], { stdio: 'inherit' });
  onTestFinished(() => void child.kill('SIGKILL'));
  const eventually = (path: string) => expect.poll(() => cluster.api('GET', path), SOON);
  const container = (name: string) => ({ name, image: 'web' });
  const addPod = (metadata: object, spec: object) =>
    cluster.api('POST', PODS, { metadata, spec: { nodeName: 'node-1', containers: [container('web')], ...spec } });

  await addNode(cluster, 'node-1');
  await eventually('/api/v1/nodes/node-1').toMatchObject({ status: { conditions: conditions('Ready') } });
  await eventually('/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1').toHaveProperty('spec.renewTime');

  const initContainers = [container('init'), { ...container('sidecar'), restartPolicy: 'Always' }];
  await addPod({ name: 'web' }, { initContainers, readinessGates: [{ conditionType: 'example.test/gate' }] });
  await eventually(`${PODS}/web`).toMatchObject({
    status: {
      phase: 'Running',
      podIP: expect.stringMatching(/^10\./),
      conditions: conditions('Ready', 'example.test/gate'),
      initContainerStatuses: [{ state: { terminated: { exitCode: 0 } } }, { state: { running: {} } }],
      containerStatuses: [{ ready: true, state: { running: {} } }],
    },
  });

  const ownerReferences = [{ apiVersion: 'batch/v1', kind: 'Job', name: 'job', uid: crypto.randomUUID() }];
  await addPod({ name: 'job', ownerReferences }, { restartPolicy: 'Never', hostNetwork: true });
  await eventually(`${PODS}/job`).toMatchObject({
    status: { phase: 'Succeeded', containerStatuses: [{ state: { terminated: { exitCode: 0 } } }] },
  });

  await cluster.api('DELETE', `${PODS}/web`);
  await eventually(PODS).toMatchObject({ items: [{ metadata: { name: 'job' } }] });
});
