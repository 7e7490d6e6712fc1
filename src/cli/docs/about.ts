// What both `kplay --help` and the manual page say of kplay as a whole.

export const PURPOSE = 'Run Ansible playbooks over SSH, without an agent, without losing the cluster.';

export const EXAMPLES = [
  ['kplay run site.yml -i inventory/ -l web -CD', 'what would change on the web hosts, with differences'],
  ['kplay converge site.yml --log-dir /var/log/kplay', 'for cron: repair what has drifted'],
  ['kplay exec all -m shell -a uptime', 'one command everywhere'],
  ['kplay lab up 3', 'three throwaway hosts on this machine'],
] as const;

export const EXIT_CODES = [
  [0, 'done'],
  [1, 'error'],
  [2, 'a host failed or wrong usage'],
  [3, 'converge repaired something'],
  [4, 'a host was unreachable or a file does not parse'],
  [5, 'wrong setting'],
  [6, 'refused'],
  [130, 'interrupted'],
] as const;
