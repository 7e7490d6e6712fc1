import type { GoPrograms } from '../images/go.ts';
import type { Recipe } from '../images/recipe.ts';
import { BIN, BUSYBOX, goImage } from '../images/recipe.ts';

const STATE = '2.20.0';

export const kubeStateMetrics = (version: string): GoPrograms => ({
  module: 'k8s.io/kube-state-metrics/v2',
  version: `v${version}`,
  packages: { 'kube-state-metrics': 'k8s.io/kube-state-metrics/v2' },
});

const debian = (name: string, suite: string, version: string, packages: readonly string[]): Recipe => ({
  ...BUSYBOX,
  repository: `root/${name}`,
  tag: `v${version}`,
  suite,
  packages: [...BUSYBOX.packages, 'libc6', ...packages.map(one => `${one}=${version}*`)],
});

// Debian renames these two; the links are where their makers' images have them.
const alertmanager = (suite: string, version: string): Recipe => ({
  ...debian('alertmanager', suite, version, ['prometheus-alertmanager']),
  // For the templates of its messages.
  isWhole: true,
  links: { '/bin/alertmanager': '/usr/bin/prometheus-alertmanager' },
});
const nodeExporter = (suite: string, version: string): Recipe => ({
  ...debian('node-exporter', suite, version, ['prometheus-node-exporter']),
  // Relative: it is started from outside of its image. Since Debian 13 /bin is /usr/bin.
  links: { '/bin/node_exporter': `${suite === 'bookworm' ? '../usr/bin' : '.'}/prometheus-node-exporter` },
});

export const METRICS: readonly Recipe[] = [
  // That of Debian 12 is built without the discovery of pods. Whole, for its pages.
  { ...debian('prometheus', 'trixie', '2.53.3', ['prometheus', 'promtool']), isWhole: true },
  alertmanager('bookworm', '0.25.0'),
  alertmanager('trixie', '0.28.1'),
  nodeExporter('bookworm', '1.5.0'),
  nodeExporter('trixie', '1.9.0'),
  {
    ...goImage('kube-state-metrics', `v${STATE}`, kubeStateMetrics(STATE)),
    links: { '/kube-state-metrics': `${BIN}/kube-state-metrics` },
  },
];
