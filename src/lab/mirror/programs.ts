import { join } from 'node:path';
import { DEFAULT_VERSIONS } from '../../cluster/artifacts/table.ts';
import type { CondaPackage } from '../images/conda.ts';
import { condaPrograms } from '../images/conda.ts';
import type { GoPrograms } from '../images/go.ts';
import { goPrograms } from '../images/go.ts';
import { type WheelProgram, wheelProgram } from '../images/wheel.ts';
import { KUBERNETES, sourceOf } from '../kubernetes/programs.ts';
import type { Lab } from '../lab.ts';

/** One executable, and where the lab gets it. */
export type Program = { readonly name: string } & (
  | { readonly go: GoPrograms }
  | { readonly conda: CondaPackage }
  | { readonly wheel: WheelProgram }
);

/** Its path in the cache. Fetches or compiles it if it is not there. */
export const pathOf = async (lab: Lab, program: Program, progress: (line: string) => void): Promise<string> =>
  'wheel' in program
    ? wheelProgram(lab, program.name, program.wheel, progress)
    : join(await ('go' in program ? goPrograms(lab, program.go, progress) : condaPrograms(lab, program.conda, progress)), program.name);

export const programsIn = (go: GoPrograms): readonly Program[] => Object.keys(go.packages).map(name => ({ name, go }));

const CONDA_PACKAGES = {
  'kube-apiserver': 'server',
  'kube-controller-manager': 'server',
  'kube-scheduler': 'server',
  'kube-proxy': 'node',
  kubelet: 'node',
  kubectl: 'client',
} as const;
export type KubernetesProgram = keyof typeof CONDA_PACKAGES;

export const isPrebuilt = (version: string): boolean => KUBERNETES.some(release => release.version === version);

export const kubernetesProgram = (name: KubernetesProgram, version: string): Program => {
  const release = KUBERNETES.find(one => one.version === version);
  if (release) return { name, conda: release[CONDA_PACKAGES[name]] };
  const packages = packagesIn('k8s.io/kubernetes/cmd', Object.keys(CONDA_PACKAGES));
  return { name, go: { ...kubernetesModule(version), packages, variables: versionStamps(version) } };
};

/** The variables from which Kubernetes' programs know their version. */
export const versionStamps = (version: string): Readonly<Record<string, string>> => {
  const [gitMajor = '', gitMinor = ''] = version.split('.');
  const stamps = Object.entries({ gitVersion: `v${version}`, gitMajor, gitMinor, gitTreeState: 'clean' });
  const variables = ['k8s.io/component-base/version', 'k8s.io/client-go/pkg/version'].flatMap(path =>
    stamps.map(([variable, value]) => [`${path}.${variable}`, value] as const),
  );
  return Object.fromEntries(variables);
};

export const kubernetesModule = (version: string): Omit<GoPrograms, 'packages'> => ({
  module: 'k8s.io/kubernetes',
  version: `v${version}`,
  stagingVersion: version.replace(/^1/, 'v0'),
});

const packagesIn = (parent: string, paths: readonly string[]): GoPrograms['packages'] =>
  Object.fromEntries(paths.map(path => [path.slice(path.lastIndexOf('/') + 1), `${parent}/${path}`]));

/** `go-runner`, `agnhost` and `pause`: small programs of Kubernetes' repository that serve every version. */
export const utilities = async (): Promise<GoPrograms> => ({
  ...kubernetesModule(DEFAULT_VERSIONS.kubernetes),
  packages: { 'go-runner': 'k8s.io/component-base/logs/kube-log-runner', agnhost: '.' },
  cSources: { pause: 'build/pause/linux/pause.c' },
  main: await sourceOf('agnhost.go'),
});

export const containerd = (version: string): GoPrograms => ({
  module: 'github.com/containerd/containerd/v2',
  version: `v${version}`,
  packages: packagesIn('github.com/containerd/containerd/v2/cmd', ['containerd', 'ctr', 'containerd-shim-runc-v2']),
  variables: { 'github.com/containerd/containerd/v2/version.Version': `v${version}` },
});

export const runc = (version: string): GoPrograms => ({
  module: 'github.com/opencontainers/runc',
  version: `v${version}`,
  packages: { runc: 'github.com/opencontainers/runc' },
  tags: ['seccomp', 'urfave_cli_no_docs'],
  cgo: true,
  libraries: ['libseccomp'],
});

export const crictl = (version: string): GoPrograms => ({
  module: 'sigs.k8s.io/cri-tools',
  version: `v${version}`,
  packages: { crictl: 'sigs.k8s.io/cri-tools/cmd/crictl' },
  variables: { 'sigs.k8s.io/cri-tools/pkg/version.Version': `v${version}` },
});

export const cniPlugins = (version: string): GoPrograms => ({
  module: 'github.com/containernetworking/plugins',
  version: `v${version}`,
  packages: packagesIn('github.com/containernetworking/plugins/plugins', [
    'main/bridge',
    'main/loopback',
    'ipam/host-local',
    'meta/portmap',
    'meta/bandwidth',
  ]),
  variables: { 'github.com/containernetworking/plugins/pkg/utils/buildversion.BuildVersion': `v${version}` },
});

const QUEUE_STATEMENT = `queue := &expr.Queue{Num: uint16(c.config.QueueID)}
	if c.config.FailOpen {
		queue.Flag = expr.QueueFlagBypass
	}`;
// struct xt_NFQ_info_v3: the queue's number, the number of queues, and the flag `bypass`.
const NFQUEUE_TARGET = `info := xt.Unknown{byte(c.config.QueueID), byte(c.config.QueueID >> 8), 1, 0, 0, 0, 0, 0}
	if c.config.FailOpen {
		info[4] = 1
	}
	queue := &expr.Target{Name: "NFQUEUE", Rev: 3, Info: &info}`;
const EXPR_IMPORT = '"github.com/google/nftables/expr"';

/**
 * The newest version that the Go module proxy serves. Kernels of sandboxes lack nftables' `queue` statement, so it queues packets with
 * the NFQUEUE target of iptables, which does the same.
 */
export const NETWORK_POLICIES: GoPrograms = {
  module: 'sigs.k8s.io/kube-network-policies',
  version: 'v0.8.0',
  packages: { netpol: 'sigs.k8s.io/kube-network-policies/cmd' },
  patches: [
    { path: 'pkg/networkpolicy/controller.go', from: QUEUE_STATEMENT, to: NFQUEUE_TARGET },
    { path: 'pkg/networkpolicy/controller.go', from: EXPR_IMPORT, to: `${EXPR_IMPORT}\n"github.com/google/nftables/xt"` },
  ],
};

export const metallb = (version: string): GoPrograms => ({
  module: 'go.universe.tf/metallb',
  version: `v${version}`,
  packages: packagesIn('go.universe.tf/metallb', ['controller', 'speaker']),
  texts: { 'metallb-native.yaml': ['config/manifests/metallb-native.yaml'] },
});

export const helm: Program = {
  name: 'helm',
  conda: { file: 'kubernetes-helm-4.2.0-h519d9b9_0', sha256: '3ffe57d53a8e727ac8c896efad0c2cd334bda2aa9d79332a0b63beccbbff693b' },
};
