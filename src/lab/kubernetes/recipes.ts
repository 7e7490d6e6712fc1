import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { CondaPackage } from '../images/conda.ts';
import type { Recipe } from '../images/recipe.ts';
import { BIN, BUSYBOX, goImage } from '../images/recipe.ts';

// Versions: what conda-forge and the module proxy offer and Debian 12 has. flannel after 0.26.7 needs a module that the proxy lacks.
const ETCD = ['3.5.35', '3.6.16'] as const;
const FLANNEL = '0.26.7';
const COREDNS = '1.14.7';
const KWOK = '0.8.0';
interface Release {
  readonly version: string;
  readonly server: CondaPackage;
  readonly node: CondaPackage;
  readonly client: CondaPackage;
}
const KUBERNETES: readonly Release[] = [
  {
    version: '1.33.4',
    server: { file: 'kubernetes-server-1.33.4-hc050d84_0', sha256: 'a961963d4f91b4763933e3ca79fe67572a9a3a3826b1dfea4e159d0aca2f4cb9' },
    node: { file: 'kubernetes-node-1.33.4-hc050d84_0', sha256: '9b18045f00f969cfd1691a7744bdd536e531c80b01178b73fadfc3fc181cb8aa' },
    client: { file: 'kubernetes-client-1.33.4-hc050d84_0', sha256: '70e226ee1a834aa3d9d7010cdeebc5f51f52b0c370fb34e62a8ff1c8b4af32a1' },
  },
  {
    version: '1.34.3',
    server: { file: 'kubernetes-server-1.34.3-h6950dcc_0', sha256: '631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907' },
    node: { file: 'kubernetes-node-1.34.3-h6950dcc_0', sha256: 'd1f62e267993e810823d9feecd9937b0295115d285a703e345630a9df4131c16' },
    client: { file: 'kubernetes-client-1.34.3-h6950dcc_0', sha256: '1d64241b9bc5bd6513094543b98e19ce80918b9df392cee6e001aebaafadcc8e' },
  },
];

/** Images of all that a cluster needs, the machine's own packages apart. */
export const kubernetesRecipes = async (): Promise<readonly Recipe[]> => [
  ...ETCD.map(etcd),
  coredns(await sourceOf('coredns.go')),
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

/** Text of a Go program of our own; the build copies them to where it puts this. */
const sourceOf = (name: string): Promise<string> => readFile(join(import.meta.dirname, name), 'utf8');

const etcd = (version: string): Recipe =>
  goImage('etcd', version, {
    module: 'go.etcd.io/etcd/server/v3',
    version: `v${version}`,
    siblings: ['go.etcd.io/etcd/etcdctl/v3', 'go.etcd.io/etcd/etcdutl/v3'],
    packages: { etcd: 'go.etcd.io/etcd/server/v3', etcdctl: 'go.etcd.io/etcd/etcdctl/v3', etcdutl: 'go.etcd.io/etcd/etcdutl/v3' },
  });

const coredns = (main: string): Recipe =>
  goImage('coredns', COREDNS, { module: 'github.com/coredns/coredns', version: `v${COREDNS}`, packages: { coredns: '.' }, main });

// iptables and what it is linked against; which of its two implementations is meant, a host's postinst decides, here the links do.
const IPTABLES = {
  packages: 'libc6 iptables netbase libip4tc2 libip6tc2 libxtables12 libmnl0 libnftnl11 libnfnetlink0 libnetfilter-conntrack3'.split(' '),
  links: Object.fromEntries(
    ['iptables', 'ip6tables'].flatMap(name => ['', '-save', '-restore'].map(suffix => [`/usr/sbin/${name}${suffix}`, 'xtables-nft-multi'])),
  ),
};

const FLANNELD: Recipe = {
  ...goImage('flannel', FLANNEL, {
    module: 'github.com/flannel-io/flannel',
    version: `v${FLANNEL}`,
    packages: { flanneld: 'github.com/flannel-io/flannel' },
    variables: { 'github.com/flannel-io/flannel/pkg/version.Version': `v${FLANNEL}` },
    // Its backend for UDP.
    cgo: true,
  }),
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
