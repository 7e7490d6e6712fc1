import type { PlatformProject, Versions } from '../../cluster/artifacts/table.ts';
import type { GoPrograms } from '../images/go.ts';
import { METRICS_SERVER, PROBLEM_DETECTOR } from '../platform/addons.ts';
import { contour, ENVOY } from '../platform/ingress.ts';
import { kubeStateMetrics } from '../platform/metrics.ts';
import { type Base, DISTROLESS, type ImageRecipe, ROOT } from './image-shape.ts';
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
};
