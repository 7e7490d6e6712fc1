/** The cluster as the inventory describes it. */
export interface ClusterSpec {
  /** The groups `etcds` and `masters`, including hosts that `--limit` leaves out. */
  readonly etcdHosts: readonly string[];
  readonly controlPlaneHosts: readonly string[];
  /** Empty if the cluster has no VIP. */
  readonly vip: string;
  /** `kube_pattern`. */
  readonly deploymentMode: string;
  /** `kube_defaults` is 2 or later. */
  readonly hasUpstreamDefaults: boolean;
  readonly etcdTls: boolean;
  /** The command line that runs etcdctl on a member, with its credentials. */
  readonly etcdctl: string;
  /** Components that run as systemd units whatever the deployment mode. */
  readonly units: readonly string[];
}

/** A host as the inventory describes it. */
export interface HostSpec {
  readonly isEtcd: boolean;
  readonly isControlPlane: boolean;
  /** It runs a kubelet: it is in `masters` or `nodes`. */
  readonly isNode: boolean;
  readonly nodeName: string;
  /** The components that must run on the host, and the paths of the certificates that it must have. */
  readonly components: readonly string[];
  readonly certificates: readonly string[];
  /** Empty if the inventory sets none. */
  readonly etcdVersion: string;
  readonly kubeVersion: string;
  /** `status_certificate_days`, `status_disk_percent` and `status_settled_seconds`. */
  readonly minCertificateDays: number;
  readonly maxDiskPercent: number;
  readonly settledSeconds: number;
}
