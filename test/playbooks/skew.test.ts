import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folder, kplay } from '../cli/_kplay.ts';
import { serve } from '../hosts/http/_server.ts';
import { configOf, writeConfig } from '../cluster/kubernetes/_server.ts';

const ROLES = join(import.meta.dirname, '../../playbooks/roles');

/** Answers a GET by its path, or as it is that path's turn; the port, and who vouches for it. */
const answering = async (answers: Readonly<Record<string, object | readonly object[]>>, secure: boolean) => {
  let turn = 0;
  const server = await serve((request, response) => {
    const answer = answers[(request.url ?? '').replace(/\?.*/, '')];
    const body = Array.isArray(answer) ? (answer[turn++ % answer.length] as object) : answer;
    response.writeHead(body ? 200 : 404, { 'content-type': 'application/json' }).end(JSON.stringify(body ?? {}));
  }, secure);
  onTestFinished(async () => void (await server.stop()));
  return { port: server.port, ca: server.ca?.toString('base64') };
};

/** What runs, by version. */
interface Cluster {
  readonly apis: readonly string[];
  readonly kubelets?: readonly string[];
  readonly etcds?: readonly string[];
}
/** What these tasks of a role say to `kube_version`; nothing where they let it pass. All hosts are this machine, so all masters have one port. */
const refusal = async ({ apis, kubelets = [], etcds = [] }: Cluster, role: string, version: string): Promise<string> => {
  const nodes = kubelets.map((kubeletVersion, i) => ({
    metadata: { name: `n${i}` },
    status: { nodeInfo: { kubeletVersion: `v${kubeletVersion}` } },
  }));
  const { port, ca } = await answering(
    {
      '/version': apis.map(gitVersion => ({ gitVersion: `v${gitVersion}` })),
      '/api/v1': { resources: [{ name: 'nodes', kind: 'Node', namespaced: false, verbs: ['get', 'list'] }] },
      '/api/v1/nodes': { kind: 'NodeList', apiVersion: 'v1', metadata: {}, items: nodes },
    },
    true,
  );
  const members = await Promise.all(etcds.map(etcdserver => answering({ '/version': { etcdserver } }, false)));
  const play = {
    hosts: 'masters',
    gather_facts: false,
    module_defaults: { k8s_info: { kubeconfig: '{{ kubeconfig }}' } },
    tasks: [{ include_role: { name: role, tasks_from: 'skew' } }],
  };
  const dir = folder({
    hosts: [
      '[masters]',
      ...(apis.length > 0 ? apis : ['']).map((_, i) => `m${i}`),
      '[etcds]',
      '[nodes]',
      '[all:vars]',
      'ansible_connection=local',
      '',
    ].join('\n'),
    'play.yml': JSON.stringify([play]),
  });
  const vars = {
    kubeconfig: writeConfig(dir, configOf({ server: `https://127.0.0.1:${port}`, 'certificate-authority-data': ca }, {})),
    kube_api_port: apis.length > 0 ? port : 1,
    masters_etcd_servers: members.map(member => `http://127.0.0.1:${member.port}`).join(','),
    kube_version: version,
    registry: 'r',
  };
  const { code, stdout, stderr } = await kplay(dir, ['run', '-i', 'hosts', 'play.yml', '-e', JSON.stringify(vars)], {
    ANSIBLE_ROLES_PATH: ROLES,
  });
  return code === 0 ? '' : (/"msg": "(?!All assertions)(.*)"/.exec(stdout)?.[1] ?? stdout + stderr);
};

const ETCD = ['3.5.35', '3.5.35'];
test.for<[name: string, cluster: Cluster, role: string, version: string, said: RegExp]>([
  ['one minor version up', { apis: ['1.33.13', '1.33.13'], kubelets: ['1.33.13', '1.31.2'], etcds: ETCD }, 'masters', '1.34.4', /^$/],
  ['two', { apis: ['1.33.13', '1.34.4'] }, 'masters', '1.35.4', /run 1\.33\.13, 1\.34\.4 and cannot change to 1\.35\.4: upgrades go one/],
  ['an upgrade goes on', { apis: ['1.33.13', '1.34.4'], kubelets: ['1.33.13'], etcds: ETCD }, 'masters', '1.34.4', /^$/],
  [
    'a kubelet was left behind',
    { apis: ['1.34.4'], kubelets: ['1.34.4', '1.31.2'], etcds: ETCD },
    'masters',
    '1.35.4',
    /1\.31\.2, 1\.34\.4: a kubelet must not/,
  ],
  [
    'etcd was left behind',
    { apis: ['1.33.13'], kubelets: ['1.33.13'], etcds: ['3.5.35', '3.5.12'] },
    'masters',
    '1.34.4',
    /while etcd runs 3\.5\.12, 3\.5\.35: since 1\.34, API servers/,
  ],
  ['nothing runs yet', { apis: [] }, 'masters', '1.34.4', /^$/],
  ['kubelets follow', { apis: ['1.34.4', '1.34.4'], kubelets: ['1.33.13'] }, 'node', '1.34.4', /^$/],
  [
    'kubelets go first',
    { apis: ['1.34.4', '1.33.13'], kubelets: ['1.33.13'] },
    'node',
    '1.34.4',
    /kubelets cannot change to 1\.34\.4 while the API servers run 1\.33\.13, 1\.34\.4: a kubelet must not be newer/,
  ],
  [
    'too old for the newest API server',
    { apis: ['1.34.4', '1.33.13'], kubelets: ['1.33.13'] },
    'node',
    '1.30.1',
    /more than three minor versions older/,
  ],
])('%s', async ([, cluster, role, version, said]) => expect(await refusal(cluster, role, version)).toMatch(said));
