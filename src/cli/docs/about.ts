// Text that `kplay --help` and the manual page share.
import type { CommandDefinition } from '../command.ts';

export const PURPOSE = 'Run Ansible playbooks and manage Kubernetes clusters over SSH, without agents.';

export const EXAMPLES = [
  ["kplay init prod 'root@10.0.0.[11:15]' --vip 10.0.0.10", 'Write the inventory of a new cluster'],
  ['kplay run -i inventories/prod site.yaml', 'Install the cluster'],
  ['kplay status -i inventories/prod', "Check the cluster's health"],
  ['kplay run -i hosts web.yml --check --diff', 'Preview the changes of your own playbook'],
  ['kplay exec -i hosts all -m shell -a uptime', 'Run a command on all hosts'],
] as const;

export const EXIT_CODES = [
  [0, 'success'],
  [1, 'error'],
  [2, 'a host failed, or the command line is invalid'],
  [3, 'kplay converge repaired drift'],
  [4, 'a host was unreachable, or a file or variable is invalid'],
  [5, 'a setting is invalid'],
  [6, 'refused: the inventory is locked, the plan is outdated, too many hosts would change, or --resume needs confirmation'],
  [130, 'interrupted'],
] as const;

/** The summary as a sentence, followed by the details. */
export const descriptionOf = ({ summary, details }: CommandDefinition): string =>
  `${summary[0]?.toUpperCase()}${summary.slice(1)}.${details === undefined ? '' : ` ${details}`}`;
