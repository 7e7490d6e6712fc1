import type { GoPrograms } from '../images/go.ts';
import { BIN, goImage, type Recipe } from '../images/recipe.ts';
import { CONTOURS_LIBRARIES } from './ingress.ts';

/** With its program at the top, where its makers' image has it. */
const addon = (name: string, go: GoPrograms): Recipe => ({
  ...goImage(name, go.version, { ...go, directives: [...CONTOURS_LIBRARIES, ...(go.directives ?? [])] }),
  links: { [`/${name}`]: `${BIN}/${name}` },
});

export const ADDONS: readonly Recipe[] = [
  addon('metrics-server', {
    module: 'sigs.k8s.io/metrics-server',
    version: 'v0.8.1',
    packages: { 'metrics-server': 'sigs.k8s.io/metrics-server/cmd/metrics-server' },
    // Of the same release as Contour's client.
    directives: ['require k8s.io/apiserver v0.34.12'],
  }),
  addon('node-problem-detector', {
    module: 'k8s.io/node-problem-detector',
    version: 'v1.34.0',
    packages: { 'node-problem-detector': 'k8s.io/node-problem-detector/cmd/nodeproblemdetector' },
    tags: ['disable_stackdriver_exporter', 'disable_system_stats_monitor'],
  }),
];
