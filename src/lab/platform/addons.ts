import type { GoPrograms } from '../images/go.ts';
import { BIN, goImage, type Recipe } from '../images/recipe.ts';
import { CONTOURS_LIBRARIES } from './ingress.ts';

export const METRICS_SERVER: GoPrograms = {
  module: 'sigs.k8s.io/metrics-server',
  version: 'v0.8.1',
  packages: { 'metrics-server': 'sigs.k8s.io/metrics-server/cmd/metrics-server' },
  // Of the same release as Contour's client.
  directives: [...CONTOURS_LIBRARIES, 'require k8s.io/apiserver v0.34.12'],
};

/** The only version that the Go module proxy serves. */
export const PROBLEM_DETECTOR: GoPrograms = {
  module: 'k8s.io/node-problem-detector',
  version: 'v1.34.0',
  packages: { 'node-problem-detector': 'k8s.io/node-problem-detector/cmd/nodeproblemdetector' },
  tags: ['disable_stackdriver_exporter', 'disable_system_stats_monitor'],
  directives: CONTOURS_LIBRARIES,
};

/** With its program at the top, where its makers' image has it. */
const addon = (name: string, go: GoPrograms): Recipe => ({ ...goImage(name, go.version, go), links: { [`/${name}`]: `${BIN}/${name}` } });

export const ADDONS: readonly Recipe[] = [addon('metrics-server', METRICS_SERVER), addon('node-problem-detector', PROBLEM_DETECTOR)];
