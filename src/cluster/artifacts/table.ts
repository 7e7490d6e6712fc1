import { KplayError } from '../../model/errors.ts';
import { didYouMean } from '../../model/text/nearest.ts';

/** CPU architectures, as Go and upstream's file names spell them. */
export const ARCHITECTURES = ['amd64', 'arm64'] as const;
export type Architecture = (typeof ARCHITECTURES)[number];
/** By the name that `uname -m` prints. */
export const MACHINES: Readonly<Record<string, Architecture>> = { x86_64: 'amd64', aarch64: 'arm64', arm64: 'arm64' };

const PLATFORM_VERSIONS = {
  'metrics-server': '0.8.1',
  'node-problem-detector': '1.34.4',
  contour: '1.33.8',
  // The version that Contour's own manifests have.
  envoy: '1.38.9',
  prometheus: '3.13.7',
  alertmanager: '0.34.2',
  'node-exporter': '1.12.1',
  'kube-state-metrics': '2.20.0',
  ceph: '20.2.5',
  'local-path-provisioner': '0.0.37',
  registry: '3.1',
  redis: '8.2',
  crane: '0.21.6',
  busybox: '1.37',
  kafka: '4.4.0',
  opensearch: '2.19.6',
  'opentelemetry-collector': '0.146.1',
  curl: '8.23.0',
} as const;
export type PlatformProject = keyof typeof PLATFORM_VERSIONS;
export const PLATFORM_PROJECTS = Object.keys(PLATFORM_VERSIONS) as readonly PlatformProject[];

/**
 * The version of each upstream project in `kube_defaults: 2`. A change would upgrade existing clusters, so newer versions belong to a
 * new set of defaults. `kplay init` writes those of Kubernetes and etcd into the inventory.
 */
export const DEFAULT_VERSIONS = {
  kubernetes: '1.37.3',
  etcd: '3.7.4',
  containerd: '2.3.7',
  runc: '1.5.3',
  crictl: '1.37.0',
  'cni-plugins': '1.9.1',
  pause: '3.10.2',
  coredns: '1.14.6',
  flannel: '0.28.10',
  'kube-network-policies': '1.1.1',
  cilium: '1.20.5',
  metallb: '0.16.2',
  helm: '4.2.0',
  haproxy: '3.2',
  agnhost: '2.66.1',
  ...PLATFORM_VERSIONS,
} as const;
export type Project = keyof typeof DEFAULT_VERSIONS;
export type Versions = Readonly<Record<Project, string>>;

/** Minor versions of Kubernetes, each with the oldest containerd 2 that containerd's RELEASES.md lists for it. */
export const OLDEST_CONTAINERD: Readonly<Record<string, string>> = {
  '1.33': '2.0.4',
  '1.34': '2.1.3',
  '1.35': '2.1.5',
  '1.36': '2.2.0',
  '1.37': '2.3.0',
};

interface ImageSource {
  readonly project: Project;
  readonly repository: string;
  readonly tagPrefix: string;
}
const kubernetesImage = (name: string): ImageSource => ({ project: 'kubernetes', repository: `registry.k8s.io/${name}`, tagPrefix: 'v' });

const IMAGES = {
  'kube-apiserver': kubernetesImage('kube-apiserver'),
  'kube-controller-manager': kubernetesImage('kube-controller-manager'),
  'kube-scheduler': kubernetesImage('kube-scheduler'),
  'kube-proxy': kubernetesImage('kube-proxy'),
  // The etcd project's own registry has every release; registry.k8s.io has only those that kubeadm uses.
  etcd: { project: 'etcd', repository: 'gcr.io/etcd-development/etcd', tagPrefix: 'v' },
  pause: { project: 'pause', repository: 'registry.k8s.io/pause', tagPrefix: '' },
  coredns: { project: 'coredns', repository: 'registry.k8s.io/coredns/coredns', tagPrefix: 'v' },
  flannel: { project: 'flannel', repository: 'ghcr.io/flannel-io/flannel', tagPrefix: 'v' },
  'kube-network-policies': {
    project: 'kube-network-policies',
    repository: 'registry.k8s.io/networking/kube-network-policies',
    tagPrefix: 'v',
  },
  cilium: { project: 'cilium', repository: 'quay.io/cilium/cilium', tagPrefix: 'v' },
  'cilium-operator': { project: 'cilium', repository: 'quay.io/cilium/operator-generic', tagPrefix: 'v' },
  'metallb-controller': { project: 'metallb', repository: 'quay.io/metallb/controller', tagPrefix: 'v' },
  'metallb-speaker': { project: 'metallb', repository: 'quay.io/metallb/speaker', tagPrefix: 'v' },
  haproxy: { project: 'haproxy', repository: 'docker.io/library/haproxy', tagPrefix: '' },
  agnhost: { project: 'agnhost', repository: 'registry.k8s.io/e2e-test-images/agnhost', tagPrefix: '' },
  'metrics-server': { project: 'metrics-server', repository: 'registry.k8s.io/metrics-server/metrics-server', tagPrefix: 'v' },
  'node-problem-detector': {
    project: 'node-problem-detector',
    repository: 'registry.k8s.io/node-problem-detector/node-problem-detector',
    tagPrefix: 'v',
  },
  contour: { project: 'contour', repository: 'ghcr.io/projectcontour/contour', tagPrefix: 'v' },
  envoy: { project: 'envoy', repository: 'docker.io/envoyproxy/envoy', tagPrefix: 'distroless-v' },
  prometheus: { project: 'prometheus', repository: 'quay.io/prometheus/prometheus', tagPrefix: 'v' },
  alertmanager: { project: 'alertmanager', repository: 'quay.io/prometheus/alertmanager', tagPrefix: 'v' },
  'node-exporter': { project: 'node-exporter', repository: 'quay.io/prometheus/node-exporter', tagPrefix: 'v' },
  'kube-state-metrics': {
    project: 'kube-state-metrics',
    repository: 'registry.k8s.io/kube-state-metrics/kube-state-metrics',
    tagPrefix: 'v',
  },
  ceph: { project: 'ceph', repository: 'quay.io/ceph/ceph', tagPrefix: 'v' },
  'local-path-provisioner': { project: 'local-path-provisioner', repository: 'docker.io/rancher/local-path-provisioner', tagPrefix: 'v' },
  registry: { project: 'registry', repository: 'docker.io/library/registry', tagPrefix: '' },
  redis: { project: 'redis', repository: 'docker.io/library/redis', tagPrefix: '' },
  crane: { project: 'crane', repository: 'gcr.io/go-containerregistry/crane', tagPrefix: 'v' },
  busybox: { project: 'busybox', repository: 'docker.io/library/busybox', tagPrefix: '' },
  kafka: { project: 'kafka', repository: 'docker.io/apache/kafka', tagPrefix: '' },
  opensearch: { project: 'opensearch', repository: 'docker.io/opensearchproject/opensearch', tagPrefix: '' },
  'opentelemetry-collector': {
    project: 'opentelemetry-collector',
    repository: 'docker.io/otel/opentelemetry-collector-contrib',
    tagPrefix: '',
  },
  curl: { project: 'curl', repository: 'quay.io/curl/curl', tagPrefix: '' },
} as const satisfies Readonly<Record<string, ImageSource>>;
export type ImageName = keyof typeof IMAGES;
export const IMAGE_NAMES = Object.keys(IMAGES) as readonly ImageName[];

/** A file of an upstream release, for one version and architecture. */
export interface ReleaseFile {
  readonly url: string;
  /**
   * Its published SHA-256: the bare digest, or `sha256sum` lines, which may be for several files and PGP-signed. A file without one is
   * locked at the digest of its first download.
   */
  readonly checksumUrl?: string;
  /** For a tar.gz archive, the directory in it that has the programs. Otherwise the file is the program. */
  readonly archiveDirectory?: string;
}
interface FileSource {
  readonly project: Project;
  file(version: string, architecture: Architecture): ReleaseFile;
}
const kubernetesFile = (name: string): FileSource => ({
  project: 'kubernetes',
  file(version, architecture) {
    const url = `https://dl.k8s.io/release/v${version}/bin/linux/${architecture}/${name}`;
    return { url, checksumUrl: `${url}.sha256` };
  },
});
const githubRelease = (repository: string, version: string): string => `https://github.com/${repository}/releases/download/v${version}`;

const FILES = {
  kubelet: kubernetesFile('kubelet'),
  kubectl: kubernetesFile('kubectl'),
  crictl: {
    project: 'crictl',
    file(version, architecture) {
      const url = `${githubRelease('kubernetes-sigs/cri-tools', version)}/crictl-v${version}-linux-${architecture}.tar.gz`;
      return { url, checksumUrl: `${url}.sha256`, archiveDirectory: '.' };
    },
  },
  containerd: {
    project: 'containerd',
    file(version, architecture) {
      // The static build, because the dynamic one needs a newer glibc than RHEL 9 has.
      const url = `${githubRelease('containerd/containerd', version)}/containerd-static-${version}-linux-${architecture}.tar.gz`;
      return { url, checksumUrl: `${url}.sha256sum`, archiveDirectory: 'bin' };
    },
  },
  runc: {
    project: 'runc',
    file(version, architecture) {
      const release = githubRelease('opencontainers/runc', version);
      return { url: `${release}/runc.${architecture}`, checksumUrl: `${release}/runc.sha256sum` };
    },
  },
  'cni-plugins': {
    project: 'cni-plugins',
    file(version, architecture) {
      const url = `${githubRelease('containernetworking/plugins', version)}/cni-plugins-linux-${architecture}-v${version}.tgz`;
      return { url, checksumUrl: `${url}.sha256`, archiveDirectory: '.' };
    },
  },
  'cilium-chart': { project: 'cilium', file: version => ({ url: `https://helm.cilium.io/cilium-${version}.tgz` }) },
  'metallb-manifest': {
    project: 'metallb',
    file: version => ({ url: `https://raw.githubusercontent.com/metallb/metallb/v${version}/config/manifests/metallb-native.yaml` }),
  },
  'contour-crds': {
    project: 'contour',
    file: version => ({ url: `https://raw.githubusercontent.com/projectcontour/contour/v${version}/examples/contour/01-crds.yaml` }),
  },
  helm: {
    project: 'helm',
    file(version, architecture) {
      const url = `https://get.helm.sh/helm-v${version}-linux-${architecture}.tar.gz`;
      return { url, checksumUrl: `${url}.sha256sum`, archiveDirectory: `linux-${architecture}` };
    },
  },
} as const satisfies Readonly<Record<string, FileSource>>;
export type FileName = keyof typeof FILES;
export const FILE_NAMES = Object.keys(FILES) as readonly FileName[];

/** Only some clusters have them. Their registries are popular with workloads, so `artifact_mirror` must not cover those of every cluster. */
export const OPTIONAL_PROJECTS: readonly Project[] = ['cilium', 'metallb', 'helm', ...PLATFORM_PROJECTS];
export const projectOf = (name: ImageName | FileName): Project => ({ ...IMAGES, ...FILES })[name].project;
export const isOptional = (name: ImageName | FileName): boolean => OPTIONAL_PROJECTS.includes(projectOf(name));

const isProject = (name: string): name is Project => Object.hasOwn(DEFAULT_VERSIONS, name);

/** The default versions with some replaced. A leading `v` is dropped. Fails with E_ARGS for an unknown project. */
export const versionsWith = (overrides: Readonly<Record<string, string>>): Versions => {
  const versions: Record<Project, string> = { ...DEFAULT_VERSIONS };
  for (const [name, version] of Object.entries(overrides)) {
    if (!isProject(name)) {
      const known = Object.keys(DEFAULT_VERSIONS);
      throw new KplayError('E_ARGS', `artifact_versions: unknown project ${name}`, {
        hint: didYouMean(name, known) ?? `use one of ${known.join(', ')}`,
      });
    }
    versions[name] = version.replace(/^v/, '');
  }
  return versions;
};

export const imageOf = (name: ImageName, versions: Versions): string => {
  const { project, repository, tagPrefix } = IMAGES[name];
  return `${repository}:${tagPrefix}${versions[project]}`;
};

export const fileVersionOf = (name: FileName, versions: Versions): string => versions[FILES[name].project];

export const releaseFileOf = (name: FileName, version: string, architecture: Architecture): ReleaseFile =>
  FILES[name].file(version, architecture);
