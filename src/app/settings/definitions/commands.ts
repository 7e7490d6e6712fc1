import { KINDS } from '../../../lab/kinds/names.ts';
import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** `kplay render`. */
export const rendering = group({
  host: { type: type.text, flag: '--host <host>', help: 'render with the variables of this host', isRequired: true },
});

/** `kplay status`. */
export const statusView = group({
  apps: { type: type.yesNo, flag: '--apps', help: 'show applications instead: versions, replicas, nodes, and who deployed them' },
  tenants: { type: type.yesNo, flag: '--tenants', help: 'show tenants instead: which namespace reaches which' },
});

/** `kplay kubeconfig`. */
export const kubeconfigOutput = group({
  merge: { type: type.yesNo, flag: '--merge', help: 'merge into ~/.kube/config or $KUBECONFIG instead of printing' },
  clusterName: { type: type.text, flag: '--name <name>', help: 'name of the cluster in the kubeconfig' },
});

export const personalAccess = group(
  {
    person: {
      type: type.text,
      flag: '--user <name>',
      help: "issue a revocable token for this person instead of the administrator's certificate",
    },
    ttlMs: { type: type.duration, flag: '--ttl <time>', help: 'how long the token is valid, such as 8h; at least 10m' },
    clusterRole: { type: type.text, flag: '--role <name>', help: "the person's ClusterRole (default: the current one, or cluster-admin)" },
    revoke: {
      type: type.yesNo,
      flag: '--revoke',
      help: "invalidate all of the person's tokens",
      conflicts: ['ttlMs', 'clusterRole', 'merge'],
    },
  },
  'Personal credentials:',
);

/** `kplay bundle`. */
export const bundling = group({
  arch: { type: type.list, flag: '--arch <list>', help: 'CPU architectures of the hosts: amd64 (the default), arm64, or amd64,arm64' },
});

/** `kplay inventory`. */
export const inventoryView = group(
  {
    list: { type: type.yesNo, flag: '--list', help: 'print all hosts, groups and variables' },
    graph: { type: type.yesNo, flag: '--graph', help: 'print groups and hosts as a tree' },
    host: { type: type.text, flag: '--host <host>', help: 'print the variables of one host' },
    vars: { type: type.yesNo, flag: '--vars', help: 'with --graph: include variables' },
    export: {
      type: type.yesNo,
      flag: '--export',
      help: 'keep group variables on their groups instead of merging them into hosts',
      ansible: ['inventory', 'export', 'ANSIBLE_INVENTORY_EXPORT'],
      docs: 'the default for `kplay inventory --export`',
    },
    playbookDir: {
      type: type.path,
      flag: '--playbook-dir <directory>',
      help: 'also read group_vars and host_vars in this directory',
      ansible: ['defaults', 'playbook_dir', 'ANSIBLE_PLAYBOOK_DIR'],
      docs: 'the default for `--playbook-dir` of `kplay inventory` and `kplay exec`',
    },
  },
  'View (one of --list, --graph and --host is required):',
);
export const inventoryFormat = group(
  {
    yaml: { type: type.yesNo, flag: '-y, --yaml', help: 'print YAML instead of JSON' },
    toml: { type: type.yesNo, flag: '--toml', help: 'print TOML instead of JSON' },
    output: { type: type.path, flag: '--output <file>', help: 'write to this file instead of stdout' },
  },
  'Format:',
);

/** `kplay config dump`. */
export const configDump = group({
  onlyChanged: { type: type.yesNo, flag: '--only-changed', help: 'print only the settings that are set explicitly' },
  asJson: { type: type.yesNo, flag: '--json', help: 'print JSON' },
});

/** `kplay doc`. */
export const docs = group({ list: { type: type.yesNo, flag: '-l, --list', help: 'list all built-in modules with a summary' } });

/** `kplay vault`. */
export const encryption = group({
  encryptVaultId: {
    type: type.text,
    flag: '--encrypt-vault-id <label>',
    help: 'encrypt with the password of this vault ID',
    ansible: ['defaults', 'vault_encrypt_identity', 'ANSIBLE_VAULT_ENCRYPT_IDENTITY'],
    docs: 'the vault ID to encrypt with',
  },
});
export const vaultOutput = group({
  output: { type: type.text, flag: '--output <file>', help: 'write to this file instead; - means stdout' },
});
export const editing = group({
  skipTtyCheck: { type: type.yesNo, flag: '--skip-tty-check', help: 'open the editor even without a terminal' },
});
export const rekeying = group({
  newVaultId: {
    type: type.text,
    flag: '--new-vault-id <label@file>',
    help: 'new vault ID and its password source',
    conflicts: ['newVaultPasswordFile'],
  },
  newVaultPasswordFile: {
    type: type.vaultPasswordFile,
    flag: '--new-vault-password-file <file>',
    help: 'read the new password from a file or a script',
  },
});
export const stringEncryption = group({
  names: { type: type.texts, flag: '-n, --name <name>', help: 'variable name for a string; repeatable' },
  stdinName: { type: type.text, flag: '--stdin-name <name>', help: 'variable name for the string on stdin' },
  prompt: { type: type.yesNo, flag: '-p, --prompt', help: 'prompt for the string' },
  showInput: { type: type.yesNo, flag: '--show-input', help: 'with --prompt: show the string as you type' },
});

/** `kplay operate`, `kplay machines`. */
export const managementCluster = group(
  {
    kubeconfig: {
      type: type.path,
      flag: '--kubeconfig <file>',
      help: 'kubeconfig of the cluster that stores the Cluster and Machine resources (default: $KUBECONFIG or ~/.kube/config)',
    },
    namespace: { type: type.text, flag: '-n, --namespace <name>', help: 'namespace of the resources', flagDefault: 'default' },
  },
  'Cluster and Machine resources:',
);
export const operating = group(
  {
    ...managementCluster.options,
    inventories: {
      type: type.path,
      flag: '--inventories <directory>',
      help: 'directory with one inventory subdirectory per cluster (default: inventories)',
    },
  },
  'Cluster and Machine resources:',
);
export const inventoryScript = group({
  list: { type: type.yesNo, flag: '--list', help: 'no effect; Ansible passes it to inventory scripts' },
});

/** `kplay logs`. */
export const logLines = group(
  {
    sinceMs: {
      type: type.moment,
      flag: '--since <time>',
      help: 'only lines newer than a duration (10m, 2h, 7d) or a timestamp (2026-05-01T03:00Z)',
    },
    grep: { type: type.text, flag: '--grep <text>', help: 'only lines that contain this literal text' },
    namespace: { type: type.text, flag: '-n, --namespace <name>', help: 'only pods in this namespace' },
    tail: { type: type.atLeast(1), flag: '--tail <n>', help: 'number of most recent lines to print (default: 100)' },
    follow: { type: type.yesNo, flag: '--follow', help: 'stream new lines until interrupted' },
    isApp: { type: type.yesNo, flag: '--app', help: 'treat the name as an application even if a host has the same name' },
    fromHosts: {
      type: type.yesNo,
      flag: '--from-hosts',
      help: 'read the log files on the hosts over SSH instead of querying the log store',
    },
    asJson: { type: type.yesNo, flag: '--json', help: 'print each line as JSON' },
  },
  'Log selection:',
);

/** `kplay lab up`. */
export const labHosts = group({
  docker: { type: type.yesNo, flag: '--docker', help: 'give each host its own Docker engine, and start a shared registry' },
  registry: { type: type.yesNo, flag: '--registry', help: 'start an image registry, without Docker on the hosts' },
  bare: {
    type: type.yesNo,
    flag: '--bare',
    help: 'boot minimal hosts with only sshd: no Python, no Docker',
    conflicts: ['docker'],
  },
  kind: {
    type: type.oneOf(KINDS),
    flag: '--kind <kind>',
    help: 'boot freshly installed servers of this kind, with DNS and a package repository',
    conflicts: ['docker', 'bare'],
  },
  secondNetwork: {
    type: type.text,
    flag: '--second-network <cidr>',
    help: 'add a second interface in this network, reachable only from the hosts',
  },
  from: { type: type.atLeast(1), flag: '--from <k>', help: 'number of the first host, such as 4 for h4' },
});
