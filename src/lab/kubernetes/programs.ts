import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { CondaPackage } from '../images/conda.ts';
import type { GoPrograms } from '../images/go.ts';

// The image set `kubernetes` and the mirror share these, so that each is fetched or compiled once.
export const ETCD = ['3.5.35', '3.6.16'] as const;
// Later versions need a module that the Go module proxy does not serve.
export const FLANNEL = '0.26.7';
export const COREDNS = '1.14.7';

/** A release of Kubernetes that conda-forge has built. */
export interface Release {
  readonly version: string;
  readonly server: CondaPackage;
  readonly node: CondaPackage;
  readonly client: CondaPackage;
}
export const KUBERNETES: readonly Release[] = [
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

/** Text of a Go program of our own; the build copies them to where it puts this. */
export const sourceOf = (name: string): Promise<string> => readFile(join(import.meta.dirname, name), 'utf8');

export const etcdPrograms = (version: string): GoPrograms => ({
  module: 'go.etcd.io/etcd/server/v3',
  version: `v${version}`,
  siblings: ['go.etcd.io/etcd/etcdctl/v3', 'go.etcd.io/etcd/etcdutl/v3'],
  packages: { etcd: 'go.etcd.io/etcd/server/v3', etcdctl: 'go.etcd.io/etcd/etcdctl/v3', etcdutl: 'go.etcd.io/etcd/etcdutl/v3' },
});

export const corednsPrograms = async (): Promise<GoPrograms> => ({
  module: 'github.com/coredns/coredns',
  version: `v${COREDNS}`,
  packages: { coredns: '.' },
  main: await sourceOf('coredns.go'),
});

export const FLANNEL_PROGRAMS: GoPrograms = {
  module: 'github.com/flannel-io/flannel',
  version: `v${FLANNEL}`,
  packages: { flanneld: 'github.com/flannel-io/flannel' },
  variables: { 'github.com/flannel-io/flannel/pkg/version.Version': `v${FLANNEL}` },
  // Its backend for UDP.
  cgo: true,
};
