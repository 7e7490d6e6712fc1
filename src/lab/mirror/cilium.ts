import type { GoPrograms } from '../images/go.ts';
import type { Program } from './programs.ts';

const MODULE = 'github.com/cilium/cilium';

/** One build for both images and the chart: the programs share most of their packages. */
const ciliumModule = (version: string): GoPrograms => ({
  module: MODULE,
  version: `v${version}`,
  packages: {
    'cilium-agent': `${MODULE}/daemon`,
    'cilium-operator-generic': `${MODULE}/operator`,
    'cilium-cni': `${MODULE}/plugins/cilium-cni`,
    'cilium-dbg': `${MODULE}/cilium-dbg`,
    'cilium-health-responder': `${MODULE}/cilium-health/responder`,
    'cilium-mount': `${MODULE}/tools/mount`,
    'cilium-sysctlfix': `${MODULE}/tools/sysctlfix`,
  },
  copies: {
    bpf: 'bpf',
    cilium: 'install/kubernetes/cilium',
    'init-container.sh': 'images/cilium/init-container.sh',
    'install-plugin.sh': 'plugins/cilium-cni/install-plugin.sh',
    'cni-uninstall.sh': 'plugins/cilium-cni/cni-uninstall.sh',
  },
  variables: { [`${MODULE}/pkg/version.ciliumVersion`]: version },
  tags: ['ipam_provider_operator'],
});

const programsAt = (version: string, paths: readonly string[]): Readonly<Record<string, Program>> =>
  Object.fromEntries(paths.map(path => [path, { name: path.slice(path.lastIndexOf('/') + 1), go: ciliumModule(version) }]));

/** By their paths in upstream's image. */
export const ciliumAgentPrograms = (version: string): Readonly<Record<string, Program>> =>
  programsAt(version, [
    ...['agent', 'dbg', 'health-responder', 'mount', 'sysctlfix'].map(name => `/usr/bin/cilium-${name}`),
    '/opt/cni/bin/cilium-cni',
    '/var/lib/cilium/bpf',
    '/init-container.sh',
    '/install-plugin.sh',
    '/cni-uninstall.sh',
  ]);

export const ciliumOperatorPrograms = (version: string): Readonly<Record<string, Program>> =>
  programsAt(version, ['/usr/bin/cilium-operator-generic']);

/** The chart's directory. */
export const ciliumChart = (version: string): Program => ({ name: 'cilium', go: ciliumModule(version) });
