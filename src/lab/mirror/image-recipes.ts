import type { ImageName, Versions } from '../../cluster/artifacts/table.ts';
import { FLANNEL_PROGRAMS, corednsPrograms, etcdPrograms } from '../kubernetes/programs.ts';
import { ciliumAgentPrograms, ciliumOperatorPrograms } from './cilium.ts';
import { alpineWith, type Base, DISTROLESS, type ImageRecipe, ROOT } from './image-shape.ts';
import { PLATFORM_RECIPES } from './platform.ts';
import type { KubernetesProgram } from './programs.ts';
import { isPrebuilt, kubernetesProgram, metallb, NETWORK_POLICIES, programsIn, utilities } from './programs.ts';

// Upstream has a wrapper that picks the backend which the host uses. Every lab host uses nft.
const IPTABLES_LINKS = Object.fromEntries(
  ['iptables', 'ip6tables'].flatMap(name => ['', '-save', '-restore'].map(suffix => [`/usr/sbin/${name}${suffix}`, 'xtables-nft-multi'])),
);
const DISTROLESS_IPTABLES: Base = {
  ...DISTROLESS,
  packages: ['dash', 'iptables', 'nftables', 'ipset', 'kmod'],
  tools: ['dash', 'sh', 'xtables-nft-multi', 'nft', 'ipset', 'kmod', 'modprobe'],
  links: IPTABLES_LINKS,
};

const kubernetesImage = async (name: KubernetesProgram, version: string): Promise<ImageRecipe> => ({
  // conda-forge links against the C library.
  base: isPrebuilt(version) ? { ...DISTROLESS, packages: ['libc6'] } : DISTROLESS,
  programs: { '/go-runner': { name: 'go-runner', go: await utilities() }, [`/usr/local/bin/${name}`]: kubernetesProgram(name, version) },
  config: { Entrypoint: ['/go-runner'], User: '0', WorkingDir: '/' },
});

const metallbImage = (name: string, versions: Versions): ImageRecipe => ({
  base: DISTROLESS,
  programs: { [`/${name}`]: { name, go: metallb(versions.metallb) } },
  config: { Entrypoint: [`/${name}`] },
});

// The agent compiles its BPF programs on each node. The chart's init containers and hooks need the other tools.
const CILIUM_RUNTIME: Base = {
  users: [ROOT],
  packages: ['clang-19', 'bash', 'dash', 'coreutils', 'grep', 'mount', 'util-linux', 'iproute2', 'iptables', 'ipset', 'kmod'],
  tools: 'bash dash sh env basename cat cp ls mkdir mv rm sleep grep mount nsenter ip xtables-nft-multi ipset kmod modprobe'.split(' '),
  links: { ...IPTABLES_LINKS, '/usr/local/bin/clang': '/usr/lib/llvm-19/bin/clang' },
};

const HAPROXY_ENTRYPOINT = `#!/bin/sh
case $1 in
  -*) exec haproxy -W -db "$@" ;;
  haproxy) shift; exec haproxy -W -db "$@" ;;
esac
exec "$@"
`;

const RECIPES: Readonly<Record<ImageName, (versions: Versions) => Promise<ImageRecipe>>> = {
  'kube-apiserver': async ({ kubernetes }) => ({
    ...(await kubernetesImage('kube-apiserver', kubernetes)),
    bindsLowPorts: '/usr/local/bin/kube-apiserver',
  }),
  'kube-controller-manager': ({ kubernetes }) => kubernetesImage('kube-controller-manager', kubernetes),
  'kube-scheduler': ({ kubernetes }) => kubernetesImage('kube-scheduler', kubernetes),
  'kube-proxy': async ({ kubernetes }) => ({
    ...(await kubernetesImage('kube-proxy', kubernetes)),
    base: DISTROLESS_IPTABLES,
    // Older releases take their entrypoint from the base image, and this one has none.
    config: Number(kubernetes.split('.')[1]) < 37 ? {} : { Entrypoint: ['/go-runner'] },
  }),
  etcd: async ({ etcd }) => ({
    base: DISTROLESS,
    programs: Object.fromEntries(programsIn(etcdPrograms(etcd)).map(program => [`/usr/local/bin/${program.name}`, program])),
    directories: ['/var/etcd', '/var/lib/etcd'],
    config: { Cmd: ['/usr/local/bin/etcd'], User: '0', WorkingDir: '/var/lib/etcd/' },
  }),
  pause: async () => ({
    base: {},
    programs: { '/pause': { name: 'pause', go: await utilities() } },
    config: { Entrypoint: ['/pause'], User: '65535:65535' },
  }),
  coredns: async () => ({
    base: DISTROLESS,
    programs: { '/coredns': { name: 'coredns', go: await corednsPrograms() } },
    bindsLowPorts: '/coredns',
    config: { Entrypoint: ['/coredns'], User: 'nonroot:nonroot', WorkingDir: '/' },
  }),
  flannel: async () => ({
    base: { ...alpineWith(['iptables', 'nftables', 'iproute2'], ['xtables-nft-multi', 'nft', 'ip']), links: IPTABLES_LINKS },
    programs: { '/opt/bin/flanneld': { name: 'flanneld', go: FLANNEL_PROGRAMS } },
    config: { Entrypoint: ['/opt/bin/flanneld'] },
  }),
  'kube-network-policies': async () => ({
    base: DISTROLESS,
    programs: { '/bin/netpol': { name: 'netpol', go: NETWORK_POLICIES } },
    config: { Cmd: ['/bin/netpol'] },
  }),
  cilium: async ({ cilium }) => ({
    base: CILIUM_RUNTIME,
    programs: ciliumAgentPrograms(cilium),
    directories: ['/home/cilium'],
    config: { Cmd: ['/usr/bin/cilium-dbg'], WorkingDir: '/home/cilium' },
  }),
  'cilium-operator': async ({ cilium }) => ({ base: DISTROLESS, programs: ciliumOperatorPrograms(cilium), config: { WorkingDir: '/' } }),
  'metallb-controller': async versions => metallbImage('controller', versions),
  'metallb-speaker': async versions => metallbImage('speaker', versions),
  haproxy: async () => ({
    base: {
      users: [ROOT, { name: 'haproxy', id: 99, home: '/var/lib/haproxy' }],
      packages: ['haproxy', 'dash', 'bash', 'coreutils', 'grep'],
      tools: ['haproxy', 'dash', 'sh', 'bash', 'cat', 'grep', 'id', 'ls', 'sleep'],
      moves: { '/usr/sbin/haproxy': '/usr/local/sbin/haproxy' },
    },
    scripts: { '/usr/local/bin/docker-entrypoint.sh': HAPROXY_ENTRYPOINT },
    directories: ['/usr/local/etc/haproxy'],
    config: {
      Entrypoint: ['docker-entrypoint.sh'],
      Cmd: ['haproxy', '-f', '/usr/local/etc/haproxy/haproxy.cfg'],
      User: 'haproxy',
      WorkingDir: '/var/lib/haproxy',
      StopSignal: 'SIGUSR1',
    },
  }),
  agnhost: async () => ({
    base: alpineWith(['bash', 'curl', 'bind9-dnsutils'], ['bash', 'curl', 'dig', 'nslookup']),
    programs: { '/agnhost': { name: 'agnhost', go: await utilities() } },
    directories: ['/uploads'],
    config: { Entrypoint: ['/agnhost'], Cmd: ['pause'] },
  }),
  ...PLATFORM_RECIPES,
};

export const imageRecipeOf = (name: ImageName, versions: Versions): Promise<ImageRecipe> => RECIPES[name](versions);
