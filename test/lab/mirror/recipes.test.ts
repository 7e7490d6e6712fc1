import { describe, expect, test } from 'vitest';
import type { ImageName } from '../../../src/cluster/artifacts/table.ts';
import { DEFAULT_VERSIONS, FILE_NAMES, IMAGE_NAMES, imageOf, versionsWith } from '../../../src/cluster/artifacts/table.ts';
import { contentsFor } from '../../../src/lab/mirror/contents.ts';
import { imageRecipeOf } from '../../../src/lab/mirror/image-recipes.ts';
import { kubernetesProgram } from '../../../src/lab/mirror/programs.ts';

const recipeOf = (name: ImageName, kubernetes: string = DEFAULT_VERSIONS.kubernetes) => imageRecipeOf(name, versionsWith({ kubernetes }));
const referencesFor = (...versions: readonly string[]): readonly string[] => contentsFor(versions).images.map(({ reference }) => reference);

describe('contents of the mirror', () => {
  test('are every image and file of the table, but Cilium, MetalLB, Helm and the platform only on request', () => {
    expect(referencesFor('cilium', 'metallb', 'platform')).toEqual(
      expect.arrayContaining(IMAGE_NAMES.map(name => imageOf(name, DEFAULT_VERSIONS))),
    );
    expect(contentsFor(['cilium', 'metallb', 'helm', 'platform']).files.map(({ name }) => name)).toEqual(FILE_NAMES);
    expect(JSON.stringify(contentsFor([]))).not.toMatch(/metallb-|"name":"(cilium|contour)/);
    expect(contentsFor(['metallb']).files.map(({ name }) => name)).not.toContain('helm');
  });
  test('have each requested version once, with or without its v', () => {
    const references = referencesFor('1.33.4', 'v1.34.3', '1.34.3');
    expect(references.filter(reference => reference.includes('kube-proxy'))).toEqual([
      'registry.k8s.io/kube-proxy:v1.33.4',
      'registry.k8s.io/kube-proxy:v1.34.3',
    ]);
  });
  test('have the default etcd only beside a Kubernetes that is compiled', () => {
    const etcdOf = (version: string) => referencesFor(version).flatMap(reference => /etcd:v(.+)/.exec(reference)?.[1] ?? []);
    expect(etcdOf('1.34.3')).toEqual(['3.5.35', '3.6.16']);
    expect(etcdOf('1.36.0')).toEqual(['3.5.35', '3.6.16', DEFAULT_VERSIONS.etcd]);
  });
  test.for(['1.34', 'latest', '2.0.0', '1.34.3/..', ''])('cannot be of version "%s"', version => {
    expect(() => contentsFor([version])).toThrow(
      expect.objectContaining({ code: 'E_USAGE', message: `${version} is not a Kubernetes version` }),
    );
  });
});

describe("images have upstream's shape", () => {
  test.for([
    ['kube-apiserver', '/usr/local/bin/kube-apiserver', ['/go-runner'], '0'],
    ['kube-controller-manager', '/usr/local/bin/kube-controller-manager', ['/go-runner'], '0'],
    ['kube-scheduler', '/usr/local/bin/kube-scheduler', ['/go-runner'], '0'],
    ['kube-proxy', '/usr/local/bin/kube-proxy', ['/go-runner'], undefined],
    ['etcd', '/usr/local/bin/etcdutl', undefined, '0'],
    ['pause', '/pause', ['/pause'], '65535:65535'],
    ['coredns', '/coredns', ['/coredns'], 'nonroot:nonroot'],
    ['flannel', '/opt/bin/flanneld', ['/opt/bin/flanneld'], undefined],
    ['cilium', '/opt/cni/bin/cilium-cni', undefined, undefined],
    ['cilium-operator', '/usr/bin/cilium-operator-generic', undefined, undefined],
    ['contour', '/bin/contour', undefined, undefined],
    ['prometheus', '/bin/promtool', ['/bin/prometheus'], 'nobody'],
    ['registry', '/bin/registry', ['/entrypoint.sh'], undefined],
    ['crane', '/ko-app/crane', ['/ko-app/crane'], '65532'],
    ['opentelemetry-collector', '/otelcol-contrib', ['/otelcol-contrib'], '10001:10001'],
    ['agnhost', '/agnhost', ['/agnhost'], undefined],
  ] as const)('%s has %s', async ([name, path, entrypoint, user]) => {
    const { programs, config } = await recipeOf(name);
    expect(Object.keys(programs ?? {})).toContain(path);
    expect([config.Entrypoint, config.User]).toEqual([entrypoint, user]);
  });
  test.for(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd', 'pause', 'coredns', 'local-path-provisioner'] as const)(
    '%s has no shell and no tool',
    async name => {
      for (const version of ['1.34.3', DEFAULT_VERSIONS.kubernetes]) {
        const { base, scripts } = await recipeOf(name, version);
        expect([base.tools, base.links, scripts]).toEqual([undefined, undefined, undefined]);
      }
    },
  );
  test('kube-proxy has neither busybox nor conntrack, and no entrypoint in older releases', async () => {
    const { base, config } = await recipeOf('kube-proxy', '1.34.3');
    expect(base.tools?.filter(tool => ['dash', 'nft', 'busybox', 'conntrack', 'mount'].includes(tool))).toEqual(['dash', 'nft']);
    expect(config.Entrypoint).toBeUndefined();
  });
  test('HAProxy runs as user 99 and stops on SIGUSR1', async () => {
    const { base, config } = await recipeOf('haproxy');
    expect(base.users?.find(({ name }) => name === config.User)?.id).toBe(99);
    expect(config.StopSignal).toBe('SIGUSR1');
  });
});

test('Kubernetes is compiled, with its version stamped, unless conda-forge has it', () => {
  expect(kubernetesProgram('kubelet', '1.34.3')).toMatchObject({ conda: { file: expect.stringContaining('kubernetes-node-1.34.3') } });
  expect(kubernetesProgram('kubelet', '1.36.2')).toMatchObject({
    go: {
      version: 'v1.36.2',
      stagingVersion: 'v0.36.2',
      variables: { 'k8s.io/component-base/version.gitVersion': 'v1.36.2', 'k8s.io/client-go/pkg/version.gitMinor': '36' },
    },
  });
});
