import { KINDS } from '../../../lab/kinds/names.ts';
import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** `kplay render`. */
export const rendering = group({
  host: { type: type.text, flag: '--host <host>', help: 'the host whose variables it sees', isRequired: true },
});

/** `kplay status`. */
export const statusView = group({
  apps: { type: type.yesNo, flag: '--apps', help: 'its applications instead: versions, copies, nodes, who deployed them' },
});

/** `kplay kubeconfig`. */
export const kubeconfigOutput = group({
  merge: { type: type.yesNo, flag: '--merge', help: 'add it to ~/.kube/config, or to the file in KUBECONFIG, instead of printing it' },
  clusterName: { type: type.text, flag: '--name <name>', help: "the cluster's name in the kubeconfig" },
});

/** `kplay bundle`. */
export const bundling = group({
  arch: { type: type.list, flag: '--arch <list>', help: 'CPU architectures of the hosts: amd64 (the default), arm64, or amd64,arm64' },
});

/** `kplay inventory`. */
export const inventoryView = group(
  {
    list: { type: type.yesNo, flag: '--list', help: 'everything' },
    graph: { type: type.yesNo, flag: '--graph', help: 'groups as a tree' },
    host: { type: type.text, flag: '--host <host>', help: "one host's variables" },
    vars: { type: type.yesNo, flag: '--vars', help: 'variables in the tree too' },
    export: {
      type: type.yesNo,
      flag: '--export',
      help: "variables where they are said: groups' with groups",
      ansible: ['inventory', 'export', 'ANSIBLE_INVENTORY_EXPORT'],
      docs: '`kplay inventory --export`',
    },
    playbookDir: {
      type: type.path,
      flag: '--playbook-dir <folder>',
      help: 'group_vars and host_vars of that folder too',
      ansible: ['defaults', 'playbook_dir', 'ANSIBLE_PLAYBOOK_DIR'],
      docs: '`kplay inventory --playbook-dir`',
    },
  },
  'What to show:',
);
export const inventoryFormat = group(
  {
    yaml: { type: type.yesNo, flag: '-y, --yaml', help: 'YAML instead of JSON' },
    toml: { type: type.yesNo, flag: '--toml', help: 'TOML instead' },
    output: { type: type.path, flag: '--output <file>', help: 'write it there' },
  },
  'How:',
);

/** `kplay config dump`. */
export const configDump = group({
  onlyChanged: { type: type.yesNo, flag: '--only-changed', help: 'only what is not as it is by default' },
  asJson: { type: type.yesNo, flag: '--json', help: 'as JSON' },
});

/** `kplay doc`. */
export const docs = group({ list: { type: type.yesNo, flag: '-l, --list', help: 'all modules, a line for each' } });

/** `kplay vault`. */
export const encryption = group({
  encryptVaultId: {
    type: type.text,
    flag: '--encrypt-vault-id <label>',
    help: 'encrypt with the password of this label',
    ansible: ['defaults', 'vault_encrypt_identity', 'ANSIBLE_VAULT_ENCRYPT_IDENTITY'],
    docs: 'the label to encrypt with',
  },
});
export const vaultOutput = group({
  output: { type: type.text, flag: '--output <file>', help: 'write there instead; - is stdout' },
});
export const editing = group({
  skipTtyCheck: { type: type.yesNo, flag: '--skip-tty-check', help: 'open the editor even without a terminal' },
});
export const rekeying = group({
  newVaultId: {
    type: type.text,
    flag: '--new-vault-id <label@file>',
    help: 'the new password by its label',
    conflicts: ['newVaultPasswordFile'],
  },
  newVaultPasswordFile: { type: type.vaultPasswordFile, flag: '--new-vault-password-file <file>', help: 'the new password' },
});
export const stringEncryption = group({
  names: { type: type.texts, flag: '-n, --name <name>', help: "a text's variable name; repeatable" },
  stdinName: { type: type.text, flag: '--stdin-name <name>', help: 'the variable name of what stdin holds' },
  prompt: { type: type.yesNo, flag: '-p, --prompt', help: 'ask for the text' },
  showInput: { type: type.yesNo, flag: '--show-input', help: 'show the text as it is typed' },
});

/** `kplay operate`, `kplay machines`. */
export const managementCluster = group(
  {
    kubeconfig: {
      type: type.path,
      flag: '--kubeconfig <file>',
      help: 'whose API has them; otherwise $KUBECONFIG or ~/.kube/config',
    },
    namespace: { type: type.text, flag: '-n, --namespace <name>', help: 'in which namespace', flagDefault: 'default' },
  },
  'Clusters and Machines:',
);
export const operating = group(
  {
    ...managementCluster.options,
    inventories: { type: type.path, flag: '--inventories <folder>', help: 'has a folder for each cluster (default: inventories)' },
  },
  'Clusters and Machines:',
);
export const inventoryScript = group({
  list: { type: type.yesNo, flag: '--list', help: 'as Ansible asks inventory scripts; it is what is printed anyway' },
});

/** `kplay logs`. */
export const logLines = group(
  {
    sinceMs: { type: type.moment, flag: '--since <time>', help: 'of the last 10m, 2h or 7d, or from 2026-05-01T03:00Z on' },
    grep: { type: type.text, flag: '--grep <text>', help: 'that have this text, letter by letter' },
    namespace: { type: type.text, flag: '-n, --namespace <name>', help: 'of pods in this namespace' },
    tail: { type: type.atLeast(1), flag: '--tail <n>', help: 'so many of the newest (default: 100)' },
    follow: { type: type.yesNo, flag: '--follow', help: 'then new ones as they come, until Ctrl-C' },
    isApp: { type: type.yesNo, flag: '--app', help: 'of the application, where a host has the same name' },
    fromHosts: { type: type.yesNo, flag: '--from-hosts', help: "from the hosts' own files, whatever the store has" },
    asJson: { type: type.yesNo, flag: '--json', help: 'each as JSON' },
  },
  'Which lines:',
);

/** `kplay lab up`. */
export const labHosts = group({
  docker: { type: type.yesNo, flag: '--docker', help: 'each with a Docker engine of its own, and a registry for all' },
  registry: { type: type.yesNo, flag: '--registry', help: 'an image registry without Docker hosts' },
  bare: {
    type: type.yesNo,
    flag: '--bare',
    help: 'each with nothing but a boot and sshd: no Python, no Docker',
    conflicts: ['docker'],
  },
  kind: {
    type: type.oneOf(KINDS),
    flag: '--kind <kind>',
    help: 'each a freshly installed server of this kind, with DNS and a package source',
    conflicts: ['docker', 'bare'],
  },
  secondNetwork: {
    type: type.text,
    flag: '--second-network <cidr>',
    help: 'each with a second interface in this network, which only hosts reach',
  },
  from: { type: type.atLeast(1), flag: '--from <k>', help: 'number of the first host' },
});
