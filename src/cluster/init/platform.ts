import { KplayError } from '../../model/errors.ts';
import { didYouMean } from '../../model/text/nearest.ts';

/** A variable that only the user can fill in. */
export interface Blank {
  readonly name: string;
  readonly comment: string;
  readonly isRequired: boolean;
  readonly isList?: boolean;
}

/** A group whose hosts only the user can choose. */
export interface EmptyGroup {
  readonly name: string;
  readonly comment: string;
}

interface Part {
  readonly hasPasswords: boolean;
  readonly groups?: readonly EmptyGroup[];
  readonly blanks: readonly Blank[];
}

const PARTS: Readonly<Record<string, Part>> = {
  storage: {
    hasPasswords: false,
    groups: [{ name: 'cephs', comment: 'Ceph hosts: three or more.' }],
    blanks: [
      {
        name: 'ceph_devices',
        comment: 'The empty disks of each Ceph host, which Ceph formats: ["/dev/disk/by-path/pci-0000:00:17.0-ata-2"]',
        isRequired: true,
        isList: true,
      },
    ],
  },
  registry: {
    hasPasswords: true,
    groups: [{ name: 'registries', comment: 'Registry hosts: two or more.' }],
    blanks: [
      { name: 'registry_address', comment: "The registry's VIP: an unused address in its hosts' network.", isRequired: true },
      {
        name: 'registry_volume',
        comment: 'A directory that the registry hosts share; with the part storage, /mnt/cephfs/registry. For a bucket, set registry_s3.',
        isRequired: true,
      },
    ],
  },
  ingress: {
    hasPasswords: false,
    blanks: [
      { name: 'ingress_address', comment: "An unused address in the hosts' network, or one of metallb_addresses.", isRequired: true },
      {
        name: 'ingress_domain',
        comment: 'The domain whose wildcard DNS record points to that address: apps.example.org',
        isRequired: true,
      },
    ],
  },
  addons: { hasPasswords: false, blanks: [] },
  metrics: {
    hasPasswords: true,
    blanks: [{ name: 'metrics_webhook', comment: 'The URL that receives alerts. Without one, nobody is notified.', isRequired: false }],
  },
  logs: {
    hasPasswords: false,
    groups: [
      { name: 'log_stores', comment: 'Nodes that run OpenSearch: one, or three to tolerate the loss of one.' },
      { name: 'log_brokers', comment: 'Nodes that run Kafka: one or three. A small cluster needs none.' },
    ],
    blanks: [],
  },
  delivery: { hasPasswords: false, groups: [{ name: 'builders', comment: 'Workers that build images.' }], blanks: [] },
};

/** What a new inventory has about the platform. */
export interface Platform {
  readonly parts: readonly string[];
  readonly groups: readonly EmptyGroup[];
  readonly blanks: readonly Blank[];
  /** The group whose group_vars hold `platform_secret`, if a part needs it. Clusters share a directory, so each has its own group. */
  readonly secretGroup: string | undefined;
}

/** For `--platform`. Fails with E_USAGE. */
export const planPlatform = (cluster: string, typed: readonly string[] = []): Platform => {
  const known = Object.keys(PARTS);
  const wrong = typed.find(name => !known.includes(name));
  if (wrong !== undefined)
    throw new KplayError('E_USAGE', `--platform ${wrong}: unknown part`, { hint: didYouMean(wrong, known) ?? `use ${known.join(', ')}` });
  const chosen = Object.entries(PARTS).filter(([name]) => typed.includes(name));
  return {
    parts: chosen.map(([name]) => name),
    groups: chosen.flatMap(([, { groups = [] }]) => groups),
    blanks: chosen.flatMap(([, { blanks }]) => blanks),
    secretGroup: chosen.some(([, { hasPasswords }]) => hasPasswords) ? `platform_${cluster.replaceAll('-', '_')}` : undefined,
  };
};
