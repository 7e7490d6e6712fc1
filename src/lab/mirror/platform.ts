import type { PlatformProject, Versions } from '../../cluster/artifacts/table.ts';
import type { GoPrograms } from '../images/go.ts';
import { METRICS_SERVER, PROBLEM_DETECTOR } from '../platform/addons.ts';
import { contour, ENVOY } from '../platform/ingress.ts';
import { kubeStateMetrics } from '../platform/metrics.ts';
import { CRANE_PACKAGE } from '../platform/registry.ts';
import { PROVISIONER } from '../platform/storage.ts';
import { alpineWith, type Base, DISTROLESS, type ImageRecipe, ROOT } from './image-shape.ts';
import { collector, kafkaImage, openSearchImage } from './logs.ts';
import { programsIn } from './programs.ts';

const programsAt = (directory: string, go: GoPrograms): NonNullable<ImageRecipe['programs']> =>
  Object.fromEntries(programsIn(go).map(program => [`${directory}/${program.name}`, program]));

const WITH_NOBODY: Base = { users: [ROOT, { name: 'nobody', id: 65534, home: '/home' }] };

/** /bin is a directory of its own, in which systemd 255 and later do not look for programs. Upstream's base also has busybox. */
const prometheusImage = (entrypoint: string, go: GoPrograms): ImageRecipe => ({
  base: WITH_NOBODY,
  programs: programsAt('/bin', go),
  config: { Entrypoint: [`/bin/${entrypoint}`], User: 'nobody' },
});

const prometheusProject = (name: string, version: string, packages: Readonly<Record<string, string>>): GoPrograms => {
  const module = `github.com/prometheus/${name}`;
  return {
    module,
    version: `v${version}`,
    packages: Object.fromEntries(Object.entries(packages).map(([program, path]) => [program, `${module}${path}`])),
  };
};

/** Prometheus 3.13.7 is the Go module v0.313.7. */
const prometheusModuleVersion = (version: string): string => {
  const [major, minor = '', patch] = version.split('.');
  return `0.${major}${minor.padStart(2, '0')}.${patch}`;
};

/** Debian's testing suite has Ceph 20. Upstream's base is CentOS Stream, whose sh is bash. */
const CEPH_BASE: Base = {
  users: [ROOT, { name: 'ceph', id: 167, home: '/var/lib/ceph' }],
  suite: 'forky',
  packages: [
    ...['mon', 'mgr', 'mds', 'osd', 'fuse'].map(name => `ceph-${name}=20.2.*`),
    ...'attr bash coreutils gawk grep mount sed'.split(' '),
  ],
  isWhole: true,
  links: { '/usr/bin/sh': 'bash', '/usr/bin/awk': 'gawk' },
};

const DISTRIBUTION: GoPrograms = {
  module: 'github.com/distribution/distribution/v3',
  version: 'v3.1.5',
  packages: { registry: 'github.com/distribution/distribution/v3/cmd/registry' },
};

/** The images of the platform's parts. The web interfaces of Prometheus and Alertmanager are not in their Go modules. */
export const PLATFORM_RECIPES: Readonly<Record<PlatformProject, (versions: Versions) => Promise<ImageRecipe>>> = {
  'metrics-server': async () => ({
    base: DISTROLESS,
    programs: programsAt('', METRICS_SERVER),
    config: { Entrypoint: ['/metrics-server'], User: '65534' },
  }),
  'node-problem-detector': async () => ({
    base: DISTROLESS,
    programs: programsAt('', PROBLEM_DETECTOR),
    config: { Entrypoint: ['/node-problem-detector', '--config.system-log-monitor=/config/kernel-monitor.json'] },
  }),
  contour: async versions => ({ base: {}, programs: programsAt('/bin', contour(versions.contour)), config: {} }),
  envoy: async () => ({
    base: { ...DISTROLESS, packages: ['libc6'] },
    programs: { '/usr/local/bin/envoy': { name: 'envoy', wheel: ENVOY } },
    config: { Entrypoint: ['/usr/local/bin/envoy'], Cmd: ['-c', '/etc/envoy/envoy.yaml'], User: '65532' },
  }),
  prometheus: async ({ prometheus }) =>
    prometheusImage('prometheus', {
      ...prometheusProject('prometheus', prometheusModuleVersion(prometheus), { prometheus: '/cmd/prometheus', promtool: '/cmd/promtool' }),
      // The clients of the clouds would take most of the time to compile.
      tags: ['remove_all_sd', 'enable_kubernetes_sd'],
    }),
  alertmanager: async ({ alertmanager }) =>
    prometheusImage('alertmanager', {
      ...prometheusProject('alertmanager', alertmanager, { alertmanager: '/cmd/alertmanager', amtool: '/cmd/amtool' }),
      patches: [{ path: 'ui/web.go', from: 'app/dist', to: 'app/public' }],
    }),
  'node-exporter': async versions =>
    prometheusImage('node_exporter', prometheusProject('node_exporter', versions['node-exporter'], { node_exporter: '' })),
  'kube-state-metrics': async versions => ({
    base: WITH_NOBODY,
    programs: programsAt('', kubeStateMetrics(versions['kube-state-metrics'])),
    config: { Entrypoint: ['/kube-state-metrics', '--port=8080', '--telemetry-port=8081'], User: 'nobody' },
  }),
  ceph: async () => ({ base: CEPH_BASE, directories: ['/run/ceph', '/var/log/ceph'], config: { Cmd: ['/bin/bash'] } }),
  'local-path-provisioner': async () => ({
    base: {},
    programs: programsAt('/usr/bin', PROVISIONER),
    config: { Cmd: ['local-path-provisioner'] },
  }),
  // As in Alpine, /bin is a directory of its own: this layer's replaces the link of the base.
  registry: async () => ({
    base: alpineWith([], []),
    programs: programsAt('/bin', DISTRIBUTION),
    scripts: { '/bin/sh': '#!/usr/bin/sh\nexec /usr/bin/sh "$@"\n', '/entrypoint.sh': '#!/bin/sh\nexec registry serve "$@"\n' },
    config: { Entrypoint: ['/entrypoint.sh'], Cmd: ['/etc/distribution/config.yml'] },
  }),
  redis: async () => ({
    base: {
      users: [ROOT, { name: 'redis', id: 999, home: '/data' }],
      packages: ['redis-tools'],
      tools: ['redis-check-rdb'],
      // One executable, which acts by its name.
      moves: { '/usr/bin/redis-check-rdb': '/usr/local/bin/redis-server' },
    },
    config: { Cmd: ['redis-server'], WorkingDir: '/data' },
  }),
  crane: async () => ({
    base: { ...DISTROLESS, packages: ['libc6'] },
    programs: { '/ko-app/crane': { name: 'crane', conda: CRANE_PACKAGE } },
    config: { Entrypoint: ['/ko-app/crane'], User: '65532' },
  }),
  kafka: async ({ kafka }) => kafkaImage(kafka),
  opensearch: async ({ opensearch }) => openSearchImage(opensearch),
  'opentelemetry-collector': async () => ({
    base: {},
    programs: programsAt('', await collector()),
    config: { Entrypoint: ['/otelcol-contrib'], Cmd: ['--config', '/etc/otelcol-contrib/config.yaml'], User: '10001:10001' },
  }),
  curl: async () => ({ base: alpineWith(['curl'], ['curl']), config: { Entrypoint: ['/entrypoint.sh'], Cmd: ['curl'], User: '100' } }),
  busybox: async () => ({ base: alpineWith([], []), config: { Cmd: ['sh'] } }),
};
