import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { DEFAULT_VERSIONS } from '../../src/cluster/artifacts/table.ts';
import { folder, kplay } from '../cli/_kplay.ts';

const INVENTORY = ['-i', join(import.meta.dirname, '../../inventories/lab-cluster')] as const;
const ROLES = join(import.meta.dirname, '../../playbooks/roles');

/** Of what is refused before any cluster is asked. */
test.for<[args: string, inventory: readonly string[], why: string]>([
  ['', INVENTORY, 'Name the test cluster'],
  ['cluster=Try_1', INVENTORY, 'Name the test cluster'],
  ['cluster=try.1', INVENTORY, 'Name the test cluster'],
  ['cluster=-try1', INVENTORY, 'Name the test cluster'],
  [`cluster=${'a'.repeat(64)}`, INVENTORY, 'Name the test cluster'],
  ['cluster=try1 nodes=-1', INVENTORY, 'nodes must be an integer'],
  ['cluster=try1 state=gone', INVENTORY, 'state must be present or absent'],
  ['cluster=try1', [], 'No cluster to run the test cluster in'],
])('a test cluster with "%s" is refused', async ([args, inventory, why]) => {
  const { code, stdout } = await kplay(folder({}), ['run', ...inventory, 'test-cluster.yaml', '-e', args]);
  expect(code).toBe(2);
  expect(stdout).toContain(why);
  expect(stdout).toMatch(/ok=0 +changed=0 .* failed=1/);
});

test('one without an inventory is told which images', async () => {
  const args = ['run', 'test-cluster.yaml', '-e', 'cluster=try1'];
  const { stdout } = await kplay(folder({}), args, { KUBECONFIG: '/nowhere' });
  expect(stdout).toContain('No images are selected');
});

interface PodSpec {
  readonly containers: readonly { readonly image: string; readonly command: readonly string[]; readonly securityContext: object }[];
}
/** The objects that the role would apply. */
const objectsWith = async (args: string): Promise<{ pod: PodSpec; kwok: PodSpec; stages: string }> => {
  const dir = folder({
    'render.yaml': '- {hosts: localhost, gather_facts: false, tasks: [include_role: {name: testcluster, tasks_from: render}]}',
    'roles/testcluster/tasks/render.yml': `
- assert: {that: 'testcluster_problems == []'}
- template: {src: "{{ item }}.j2", dest: "{{ playbook_dir }}/{{ item }}"}
  loop: [cluster.yaml, kwok.yaml]`,
  });
  cpSync(join(ROLES, 'testcluster'), join(dir, 'roles/testcluster'), { recursive: true });
  const vars = ['-e', `cluster=try1 nodes=1 ${args}`, '-e', '{"testcluster_certificates": {}}'];
  const { code, stdout, stderr } = await kplay(dir, ['run', 'render.yaml', ...vars], { ANSIBLE_ROLES_PATH: ROLES, KUBECONFIG: '/nowhere' });
  expect(code, stdout + stderr).toBe(0);
  const read = (name: string) => parseAllDocuments(readFileSync(join(dir, name), 'utf8')).map(document => document.toJS());
  const [stages, kwok] = read('kwok.yaml');
  return { pod: read('cluster.yaml').at(-1).spec, kwok: kwok.spec.template.spec, stages: stages.data['stages.yaml'] };
};
const imagesOf = (...pods: readonly PodSpec[]): string[] => pods.flatMap(pod => pod.containers.map(({ image }) => image));

test("upstream's images need no registry, and kwok gets its stages from a ConfigMap", async () => {
  const { pod, kwok, stages } = await objectsWith('kube_defaults=2 kube_version=1.36.2');
  expect(imagesOf(pod, kwok)).toEqual([
    `gcr.io/etcd-development/etcd:v${DEFAULT_VERSIONS.etcd}`,
    'registry.k8s.io/kube-apiserver:v1.36.2',
    'registry.k8s.io/kube-controller-manager:v1.36.2',
    'registry.k8s.io/kube-scheduler:v1.36.2',
    'registry.k8s.io/kwok/kwok:v0.8.0',
  ]);
  expect(pod.containers[1]?.securityContext).toMatchObject({ capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] } });
  expect(kwok.containers[0]?.command).toContain('--config=/stages/stages.yaml');
  expect(stages).toBe(readFileSync(join(ROLES, 'testcluster/files/kwok-stages.yaml'), 'utf8').trimEnd());
});

test('an inventory without kube_defaults keeps its images, and the immutable fields of its pod', async () => {
  const { pod, kwok } = await objectsWith('registry=r:5000 kube_version=1.34.3 etcd_version=3.5.35');
  const hyperkube = 'r:5000/root/hyperkube:v1.34.3';
  expect(imagesOf(pod, kwok)).toEqual(['r:5000/root/etcd:3.5.35', hyperkube, hyperkube, hyperkube, 'r:5000/root/kwok:v0.8.0']);
  expect(pod.containers[1]?.securityContext).toEqual({ allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } });
});
