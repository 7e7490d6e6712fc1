import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { condaPrograms } from '../../src/lab/images/conda.ts';
import { labFromEnv } from '../../src/lab/index.ts';
import { program } from '../cluster/kubernetes/_cluster.ts';
import { changedBy, command, kubectl, type Run, SCRATCH, told } from '../cluster/_cluster.ts';
import { DIRECT, eventually, REGISTRY } from './_objects.ts';
import { expectRefusal, MINUTES, smallCluster, twice, withVars } from './_platform.ts';
import { commit, DELIVERY, push, SOURCE, writeFiles } from './_shop.ts';
import { INGRESS, visit, visitsDuring } from './_visitors.ts';

const HELM = { file: 'kubernetes-helm-4.2.0-h519d9b9_0', sha256: '3ffe57d53a8e727ac8c896efad0c2cd334bda2aa9d79332a0b63beccbbff693b' };

const deployment = (name: string, image: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
        - name: app
          image: ${image}
`;
const OWN = {
  'manifests/app.yaml': deployment('manifests', 'manifests'),
  'base/app.yaml': deployment('kustomize', 'kustomize'),
  'base/kustomization.yaml': 'resources: [app.yaml]',
  'kustomize/kustomization.yaml': 'resources: [../base]',
  'chart/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0',
  'chart/templates/app.yaml': deployment('chart', '{{ .Values.image.repository }}:{{ .Values.image.tag }}'),
};
const KINDS = ['manifests', 'kustomize', 'chart'];
const APPS = {
  shop: { stack: 'pages', strategy: 'blue-green', gate: '/checkout', soak: 3 },
  blog: {
    stack: 'pages',
    source: 'mounted',
    soak: 1,
    nodes: { 'kubernetes.io/hostname': 'h5' },
    env: { GREETING: '"$(TOKEN)" # ü: ' },
    secrets: { TOKEN: 'hush-hush' },
  },
  ...Object.fromEntries(KINDS.map(kind => [kind, { [kind]: kind, repository: `${REGISTRY}/apps/shop`, soak: 1 }])),
};
const shop = async (): Promise<string> => (await visit('shop-sit')).page;

describe.runIf(process.env['KPLAY_LAB'])('delivery', { timeout: 15 * MINUTES }, () => {
  const kplay = smallCluster(['ingress', 'addons', 'delivery'], {
    groups: { builders: ['h4'] },
    vars: {
      ...DIRECT,
      platform_parts: ['ingress', 'addons', 'delivery'],
      addons: ['metrics-server'],
      ...INGRESS,
      ...DELIVERY,
      apps: APPS,
      app_namespace: 'sit',
    },
  });
  const deploy = (app: string, version: string, vars = {}, ...args: readonly string[]): Promise<Run> =>
    kplay('deploy.yaml', ...withVars({ app, version, deploy_by: 'ann', ...vars }), ...args);
  const build = (app: string, vars = {}): Promise<Run> => kplay('build.yaml', ...withVars({ app, source: SOURCE, ...vars }));
  const built = async (app: string, page: string): Promise<string> => {
    const version = await commit(page);
    expect(told(await build(app))).toBe('');
    return version;
  };

  test('a push is built and runs; one whose tests fail goes nowhere', async () => {
    expect(told(await kplay('platform.yaml', '--check', '--diff'))).toBe('');
    await twice('delivery', () => kplay('platform.yaml'));
    const version = await commit('one');
    expect(await push()).toContain(`shop ${version} runs in`);
    expect(changedBy(await build('shop'))).toEqual([]);
    const buggy = await commit('a bug');
    expect(await push()).toContain('shop was not built');
    expectRefusal(await build('shop', { version }), 'built from another commit');
    expectRefusal(await deploy('shop', buggy), 'No node can pull');
    expectRefusal(await deploy('blog', version, { apps_here: { blog: { host: 'shop-sit.apps.test' } } }), 'is already used by sit/shop');
    expect(await shop()).toBe('one');
  });

  test('blue-green, back, and a version that fails its gate: no request fails, or sees that one', async () => {
    const [two, bad] = [await built('shop', 'two'), await built('shop', 'bad')];
    const { failures, pages } = await visitsDuring('shop-sit', async () => {
      expect(changedBy(await deploy('shop', two, {}, '--check', '--diff'))).toContain('h1 Apply the new version');
      await twice('blue-green', () => deploy('shop', two));
      expect(await shop()).toBe('two');
      expect(told(await deploy('shop', 'previous'))).toBe('');
      expect(told(await deploy('shop', bad))).toContain('failed at "Check that the new version responds without errors"');
      expect(await shop()).toBe('one');
    });
    expect([failures, [...new Set(pages)]]).toEqual([[], ['one', 'two']]);
  });

  test('a canary gets its share, is shown, and is taken back', async () => {
    const version = await built('shop', 'canary');
    await twice('canary', () => deploy('shop', version, { weight: 25 }));
    let seen = 0;
    for (let visits = 0; visits < 200; visits++) seen += Number((await shop()) === 'canary');
    expect(Math.abs(seen - 50)).toBeLessThan(28);
    const { stdout } = await command('status', '--apps');
    console.log(stdout);
    expect(stdout).toMatch(new RegExp(`sit +shop +\\w+ +75% +2/2 .* by ann\nsit +shop +${version} +25% +2/2 +\\d+[sm] +h\\d`));
    expect(told(await deploy('shop', 'previous'))).toBe('');
    expect([await shop(), await kubectl('get deployments -n sit -o name')]).toEqual(['one', 'deployment.apps/shop-blue']);
  });

  test('who goes back takes over from a run that is under way', async () => {
    const slow = deploy('shop', await built('shop', 'slow'), { apps_here: { shop: { soak: 600 } } });
    await eventually(async () => expect(await shop()).toBe('slow'));
    expect(told(await deploy('shop', 'previous'))).toBe('');
    expect(told(await slow)).toContain('Another run has taken over the deployment of shop');
    expect(await shop()).toBe('one');
  });

  test('a mounted source rolls, and a setting that breaks it is taken back', async () => {
    const first = await deploy('blog', await built('blog', 'monday'), {}, '--diff', '-vvv');
    expect(first.rc, told(first)).toBe(0);
    expect(first.stdout + first.stderr).not.toMatch(new RegExp(`hush-hush|${btoa('hush-hush')}`));
    expect((await visit('blog-sit', '/settings')).page).toBe('"$(TOKEN)" # ü: hush-hush');
    const version = await built('blog', 'tuesday');
    const { failures, pages } = await visitsDuring('blog-sit', async () => {
      await twice('rolling', () => deploy('blog', version));
      expect(told(await deploy('blog', version, { deploy_timeout: 15, apps_here: { blog: { env: { BROKEN: 1 } } } }))).toContain(
        'serves all requests',
      );
    });
    expect([failures, pages.at(-1), changedBy(await deploy('blog', version))]).toEqual([[], 'tuesday', []]);
    expect(told(await kplay('drain.yaml', '-e', 'node=h5', '--check'))).toBe('');
  });

  test("an autoscaler's number stands", async () => {
    const version = await built('blog', 'wednesday');
    const blog = { autoscale: { min: 1, max: 3, cpu: 10 }, env: { BUSY: 1 }, resources: { requests: { cpu: '5m' } } };
    expect(told(await deploy('blog', version, { apps_here: { blog } }))).toBe('');
    await eventually(async () => expect(await kubectl(`get deployment -n sit blog-blue -o jsonpath='{.spec.replicas}'`)).toBe('3'));
    const again = await deploy('blog', version, { apps_here: { blog } });
    expect([told(again), changedBy(again)]).toEqual(['', []]);
  });

  test('objects of manifests, kustomize and a chart run the version', async () => {
    writeFiles(SCRATCH, OWN);
    const helm = join(await condaPrograms(labFromEnv(), HELM, console.log), 'helm');
    const programs = { deploy_helm: [helm], deploy_kustomize: [await program('kubectl'), 'kustomize'] };
    const version = await built('shop', 'own');
    for (const kind of KINDS) {
      await twice(kind, () => deploy(kind, version, programs));
      expect(await kubectl(`exec -n sit deployment/${kind} -- cat page`)).toBe('own');
    }
  });

  test('removal leaves nothing', async () => {
    for (const app of Object.keys(APPS)) await twice(`no ${app}`, () => kplay('deploy.yaml', ...withVars({ app, state: 'absent' })));
    expect(await kubectl('get all,secrets,configmaps,httpproxies,pdb -n sit -o name')).toBe('configmap/kube-root-ca.crt');
    expectRefusal(await kplay('platform.yaml', ...withVars({ platform_parts: [], remove: 'delivery' })), 'the only copy of commits');
    await twice('removal', () =>
      kplay('platform.yaml', ...withVars({ platform_parts: [], remove: 'ingress,addons,delivery', with_data: true })),
    );
    expect(existsSync(DELIVERY.delivery_dir)).toBe(false);
  });
});
