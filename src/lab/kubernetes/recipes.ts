import type { CondaPackage } from '../images/conda.ts';
import type { Recipe } from '../images/recipe.ts';
import { BIN, BUSYBOX, goImage } from '../images/recipe.ts';
import type { Release } from './programs.ts';
import { COREDNS, ETCD, FLANNEL, FLANNEL_PROGRAMS, KUBERNETES, corednsPrograms, etcdPrograms } from './programs.ts';

// Versions: what conda-forge and the module proxy offer and Debian 12 has. Existing inventories name these tags.
const KWOK = '0.8.0';

/** Images of all that a cluster needs, the machine's own packages apart. */
export const kubernetesRecipes = async (): Promise<readonly Recipe[]> => [
  ...ETCD.map(etcd),
  goImage('coredns', COREDNS, await corednsPrograms()),
  FLANNELD,
  PAUSE,
  CNI,
  HAPROXY,
  KEEPALIVED,
  WEB,
  ...KUBERNETES.map(hyperkube),
];

/** The same under the names that kubeadm asks a registry for, and kubeadm itself. */
export const kubeadmRecipes = async (): Promise<readonly Recipe[]> => [
  ...(await kubernetesRecipes()).map(recipe => (recipe.repository === 'root/hyperkube' ? { ...recipe, alsoIn: KUBEADM_IMAGES } : recipe)),
  ...KUBERNETES.map(({ version, node }) => ({
    ...BUSYBOX,
    repository: 'root/kubeadm',
    tag: `v${version}`,
    conda: { kubeadm: node },
    command: [`${BIN}/kubeadm`],
  })),
];
const KUBEADM_IMAGES = ['apiserver', 'controller-manager', 'scheduler', 'proxy'].map(name => `root/kube-${name}`);

/** A set of its own: compiling it takes minutes, and few need it. */
export const kwokRecipes = async (): Promise<readonly Recipe[]> => [kwok];

const etcd = (version: string): Recipe => goImage('etcd', version, etcdPrograms(version));

// iptables and what it is linked against; which of its two implementations is meant, a host's postinst decides, here the links do.
const IPTABLES = {
  packages: 'libc6 iptables netbase libip4tc2 libip6tc2 libxtables12 libmnl0 libnftnl11 libnfnetlink0 libnetfilter-conntrack3'.split(' '),
  links: Object.fromEntries(
    ['iptables', 'ip6tables'].flatMap(name => ['', '-save', '-restore'].map(suffix => [`/usr/sbin/${name}${suffix}`, 'xtables-nft-multi'])),
  ),
};

const FLANNELD: Recipe = {
  ...goImage('flannel', FLANNEL, FLANNEL_PROGRAMS),
  packages: [...BUSYBOX.packages, ...IPTABLES.packages],
  links: IPTABLES.links,
};

/** Runs Nodes and pods that are nothing but objects. What becomes of them `kwok.yaml` says, beside the program, which knows none of it by itself. */
const kwok: Recipe = {
  ...goImage('kwok', `v${KWOK}`, {
    module: 'sigs.k8s.io/kwok',
    version: `v${KWOK}`,
    packages: { kwok: 'sigs.k8s.io/kwok/cmd/kwok' },
    texts: {
      'kwok.yaml': [
        'node/fast/node-initialize',
        'node/heartbeat-with-lease/node-heartbeat-with-lease',
        'pod/fast/pod-ready',
        'pod/fast/pod-complete',
        'pod/fast/pod-delete',
      ].map(stage => `kustomize/stage/${stage}.yaml`),
    },
  }),
  command: [`${BIN}/kwok`, `--config=${BIN}/kwok.yaml`],
};

const SERVER = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
const NODE = ['kubelet', 'kube-proxy'];
const packageOf = (programs: readonly string[], from: CondaPackage): Recipe['conda'] =>
  Object.fromEntries(programs.map(name => [name, from]));

/** All programs of Kubernetes; the first word of a container's command says which. */
const hyperkube = ({ version, server, node, client }: Release): Recipe => ({
  ...BUSYBOX,
  repository: 'root/hyperkube',
  tag: `v${version}`,
  conda: { ...packageOf(SERVER, server), ...packageOf(NODE, node), kubectl: client },
  // kubelet mounts volumes, kube-proxy writes rules and forgets connections.
  packages: [...BUSYBOX.packages, ...IPTABLES.packages, 'conntrack', 'mount', ...MOUNT_LIBRARIES],
  links: IPTABLES.links,
  scripts: { [`${BIN}/hyperkube`]: '#!/bin/sh\nexec "$@"\n' },
  command: [`${BIN}/hyperkube`],
});
const MOUNT_LIBRARIES = ['libmount1', 'libblkid1', 'libsmartcols1', 'libselinux1', 'libpcre2-8-0'];

/** Holds a pod's namespaces: waits for a signal, and for the processes that lost their parents. `-v` tells its version, which kubeadm tries before an upgrade. */
const PAUSE: Recipe = {
  ...BUSYBOX,
  repository: 'root/pause',
  tag: '3.10',
  scripts: {
    [`${BIN}/pause`]: '#!/bin/sh\n[ "$1" != -v ] || exec echo pause\ntrap \'exit 0\' TERM INT\nwhile :; do sleep 1d & wait $!; done\n',
  },
  entrypoint: [`${BIN}/pause`],
  command: [],
};

/** Network plugins, to be copied onto hosts that lack the package. */
const CNI: Recipe = {
  ...BUSYBOX,
  repository: 'root/cni-plugins',
  tag: '1.1.1',
  packages: [...BUSYBOX.packages, 'libc6', 'containernetworking-plugins=1.1.1*'],
  command: ['/bin/ls', '/usr/lib/cni'],
};

const HAPROXY: Recipe = {
  ...BUSYBOX,
  repository: 'root/haproxy',
  tag: '2.6.12',
  packages: [
    ...BUSYBOX.packages,
    'haproxy=2.6.12*',
    ...'libc6 libcap2 libcrypt1 libgcc-s1 libgcrypt20 libgpg-error0 liblua5.3-0 liblz4-1 liblzma5'.split(' '),
    ...'libopentracing-c-wrapper0 libopentracing1 libpcre2-8-0 libssl3 libstdc++6 libsystemd0 libzstd1'.split(' '),
  ],
  command: ['/usr/sbin/haproxy', '-W', '-db', '-f', '/etc/haproxy/haproxy.cfg'],
};

const KEEPALIVED: Recipe = {
  ...BUSYBOX,
  repository: 'root/keepalived',
  tag: '2.2.7',
  packages: [
    ...BUSYBOX.packages,
    'keepalived=1:2.2.7*',
    ...'libc6 libblkid1 libcap2 libcom-err2 libcrypt1 libffi8 libgcrypt20 libglib2.0-0 libgpg-error0 libgssapi-krb5-2'.split(' '),
    ...'libk5crypto3 libkeyutils1 libkrb5-3 libkrb5support0 liblz4-1 liblzma5 libmnl0 libmount1 libnftnl11 libnl-3-200'.split(' '),
    ...'libnl-genl-3-200 libnsl2 libpci3 libpcre2-8-0 libperl5.36 libselinux1 libsensors5 libsnmp40 libssl3'.split(' '),
    ...'libsystemd0 libtirpc3 libudev1 libwrap0 libzstd1 zlib1g'.split(' '),
  ],
  command: ['/usr/sbin/keepalived', '--dont-fork', '--log-console'],
};

/** A server that tells its own name, on port 8080. */
const WEB: Recipe = {
  ...BUSYBOX,
  repository: 'root/web',
  tag: '1',
  scripts: { [`${BIN}/web`]: '#!/bin/sh\nmkdir -p /www\nhostname >/www/index.html\nexec httpd -f -p 8080 -h /www\n' },
  command: [`${BIN}/web`],
};
