import type { Component } from './state.ts';

/** `kplay` arguments that several checks suggest. */

export const REPAIR_ETCD = 'run k8s.yaml --tags etcd';
export const REPAIR_PKI = 'run k8s.yaml --tags pki';

export const ping = (hosts: string): string => `exec ${hosts} -m ping`;

export const showLogs =
  ({ name, kind }: Pick<Component, 'name' | 'kind'>) =>
  (hosts: string): string =>
    ({
      container: `exec ${hosts} -a 'docker logs --tail 20 ${name}'`,
      unit: `exec ${hosts} -a 'journalctl -n 20 -u ${name}'`,
      pod: `exec ${hosts} -m shell -a 'tail -n 20 /var/log/pods/kube-system_${name.replace(/-agent$/, '')}-*/${name}/*.log'`,
    })[kind];
