import { argument, variable, type Variables, type VariableType, type VariableTypes } from './types.ts';

export const checkVariables = (type: VariableTypes): Variables => ({
  preflight_max_clock_skew: variable(type.seconds, 'The maximum clock skew between a host and the controller.'),
  preflight_min_free_mb: variable(type.count, 'Megabytes of disk space that each host must have free.'),
  preflight_min_days: variable(type.count, 'Days that certificates must have left before an upgrade.'),
  preflight_removed_apis: variable(type.choice('refuse', 'accept'), 'Whether an upgrade may remove APIs that clients still request.'),
  preflight_ignore: variable(type.list('check names', type.text), 'Preflight checks whose errors are only warnings.'),
  preflight_ports: variable(type.list('port numbers', type.port), 'Ports that must be free on a new host.', {
    default: 'those of the components',
  }),
  smoke_replicas: variable(type.positive, 'The number of pods in the smoke test.'),
  smoke_address: variable(type.host, "The address of the smoke test's Service.", { default: 'the 80th address of `kube_service_cidr`' }),
  smoke_external_name: variable(type.orEmpty(type.host), 'An external name that CoreDNS must resolve in the smoke test, if the host does.'),
  verify_nodes: variable(type.positive, 'How many nodes, chosen at random, get a pod of `verify.yaml`.'),
  verify_external_name: variable(type.orEmpty(type.host), 'An external name that pods must resolve in `verify.yaml`, if the host does.', {
    default: '`smoke_external_name`',
  }),
  verify_storage_class: variable(type.orEmpty(type.text), 'The StorageClass that `verify.yaml` tests. Empty: the default class.'),
  verify_kubectl: variable(type.text, 'The command line that runs kubectl on a control plane node.', { default: '`kubectl`' }),
  verify_image: variable(type.image, "The image of `verify.yaml`: a copy of Kubernetes' agnhost.", { default: "upstream's agnhost" }),
  status_certificate_days: variable(type.count, '`kplay status` reports certificates that expire in fewer than this many days.'),
  status_disk_percent: variable(
    type.between(0, 100),
    '`kplay status` reports filesystems with at least this percentage of blocks or inodes in use.',
  ),
  status_settled_seconds: variable(type.count, 'Seconds after which `kplay status` stops reporting that a component has restarted.'),
});

export const maintenanceVariables = (type: VariableTypes): Variables => ({
  upgrade_batch: variable(
    type.textOr('a number of hosts, or a percentage', /^\d+(?:\.\d+)?%?$/),
    'How many nodes are upgraded at a time.',
    {
      default: '`1`; with `kube_hardening`, a control plane node and a worker together',
    },
  ),
  upgrade_soak: variable(type.seconds, 'How long each batch of upgraded nodes must stay healthy.', { default: '`10`' }),
  cordon_owner: variable(type.text, 'The name that is recorded on a cordoned Node.', { default: 'the user who runs kplay' }),
  uncordon_force: variable(type.boolean, 'Uncordon a Node that another user has cordoned.', { default: '`false`' }),
  drain_timeout: variable(type.seconds, 'How long a drain may take.'),
  drain_force: variable(type.boolean, 'Evict pods that no controller recreates.'),
  drain_delete_emptydir_data: variable(type.boolean, 'Evict pods with emptyDir volumes, whose data is lost.'),
});

export const backupVariables = (type: VariableTypes): Variables => ({
  backup_recipients: variable(type.list('age public keys', type.text), 'The keys to which a backup is encrypted.'),
  backup_passphrase: variable(type.orEmpty(type.text), 'A passphrase, instead of recipients. Keep it in a vault.'),
  backup_identity_file: variable(type.orEmpty(type.path), 'The age identity with which `recover.yaml` decrypts a backup.'),
  backup_to: variable(type.path, 'The directory on the controller for backups.', { default: '`backups` beside the inventory' }),
  backup_on: variable(type.list('hosts', type.text), 'Hosts that keep a copy of each backup.', { default: 'the group `backups`' }),
  backup_dir: variable(type.path, 'The directory for the copies on those hosts.'),
  backup_keep: variable(type.count, 'How many of the newest backups are kept.'),
  backup_keep_months: variable(type.count, 'For how many months the last backup of the month is kept too.'),
  backup_files: variable(type.list('paths', type.path), 'More files of the controller to include.', { default: '`kplay.config.yaml`' }),
  backup_name: variable(type.text, 'The file name of the backup.', { default: '`CLUSTER-TIME.age`' }),
});

export const runbookArguments = (type: VariableTypes): Variables => {
  const pattern: VariableType = { ...type.text, expected: 'a host pattern', schema: type.text.schema.or(type.text.schema.array()) };
  return {
    node: argument('cordon uncordon drain reboot patch', pattern, 'The hosts to work on.', 'all, or `--limit`'),
    new: argument('scale-out', type.text, 'The hosts that join, separated by commas.'),
    leaving: argument('scale-in', type.text, 'The hosts that leave, separated by commas.'),
    lost: argument('replace', type.text, 'The host that is dead or was reinstalled.'),
    by: argument('replace', type.text, 'The host that replaces it.', '`lost`'),
    member: argument('etcd-replace', type.text, 'The etcd member to recreate.'),
    force: argument('etcd-replace', type.boolean, 'Recreate the member although it is healthy.', '`false`'),
    snapshot: argument('etcd-restore', type.text, 'A snapshot, or a member whose data is restored.', 'the snapshots are listed'),
    backup: argument('recover teardown', type.text, 'The backup to recover from. For a teardown, `none` skips the last snapshot.', 'none'),
    cluster: argument('teardown test-cluster', type.text, 'The name of the cluster. For a teardown it is the confirmation.'),
    renew: argument('renew', type.orEmpty(type.choice('all', 'authorities')), 'Renew all certificates, or rotate the CAs.', 'those due'),
    reboot: argument('patch', type.orEmpty(type.choice('always', 'never')), 'Whether patched hosts reboot.', 'for a new kernel'),
    inventory: argument('adopt', type.path, 'The inventory file to write.'),
  };
};
