import { KplayError } from '../../model/errors.ts';
import { isFields, type Plain } from '../../model/json.ts';
import type { Probe, ProbeKind } from '../../model/probe.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { makeTempDirectory } from '../../hosts/shell/temp-files.ts';
import { digestOf } from '../artifacts/reference.ts';
import type { Release, ReleaseName } from '../variables/charts.ts';
import { labelsOf, valuesOf } from './plan.ts';

/** How Helm is run on a host. */
export interface Helm {
  readonly helm: string;
  readonly kubeconfig: string;
  readonly context?: string | undefined;
}

/** Defines `run_helm`, which neither reads nor changes the user's Helm configuration, and `$work`. */
const prologue = ({ helm, kubeconfig, context }: Helm, { namespace }: ReleaseName): string => sh`${raw(makeTempDirectory('work', 'large'))}
trap 'rm -rf -- "$work"' EXIT
trap 'exit 143' HUP INT TERM PIPE
run_helm() {
  HELM_DRIVER=secret HELM_CACHE_HOME=$work HELM_CONFIG_HOME=$work HELM_DATA_HOME=$work KUBECACHEDIR=$work \
    ${helm} --kubeconfig ${kubeconfig} ${context === undefined ? [] : ['--kube-context', context]} --namespace ${namespace} "$@"
}`;

/** printf is built into the shell, so the values are in no process's arguments and in no file. */
const withChart = (helm: Helm, release: Release, archive: Buffer, words: readonly string[]): string => sh`${raw(prologue(helm, release))}
printf '%s' ${archive.toString('base64')} | base64 -d >"$work/chart.tgz" || exit
printf '%s' ${JSON.stringify(valuesOf(release))} | run_helm ${words} --values - ${release.name} "$work/chart.tgz"`;

/** Without --reset-values, an upgrade without values keeps the previous ones. */
const COMMAND_OPTIONS = { install: ['--replace', '--create-namespace'], upgrade: ['--reset-values'] } as const;

/** Helm's output is discarded, because a chart's notes may print passwords. */
export const applyScript = (helm: Helm, command: 'install' | 'upgrade', release: Release, archive: Buffer, seconds: number): string => {
  const labels = Object.entries(labelsOf(release, digestOf(archive))).map(([name, value]) => `--labels=${name}=${value}`);
  const options = ['--server-side=true', '--force-conflicts', '--wait', '--wait-for-jobs', `--timeout=${seconds}s`];
  return sh`${raw(withChart(helm, release, archive, [command, ...COMMAND_OPTIONS[command], ...options, ...labels]))} >/dev/null`;
};

export const uninstallScript = (helm: Helm, release: ReleaseName, seconds: number): string => sh`${raw(prologue(helm, release))}
run_helm uninstall --ignore-not-found --wait --cascade=foreground ${`--timeout=${seconds}s`} ${release.name} </dev/null`;

const leavesOf = (value: Plain): readonly string[] => {
  if (Array.isArray(value) || isFields(value)) return Object.values(value).flatMap(leavesOf);
  return value === null || typeof value === 'boolean' ? [] : [String(value)];
};

/** Helm's error without its log lines. Schema and API errors quote values, so the secret ones are hidden. */
export const helmError = (stderr: string, secretValues: Plain): string => {
  const forms = leavesOf(secretValues)
    .flatMap(text => [text, JSON.stringify(text).slice(1, -1), Buffer.from(text).toString('base64'), ...text.split('\n')])
    .filter(text => text.trim() !== '')
    .toSorted((a, b) => b.length - a.length);
  const message = /^Error: (.*)/ms.exec(stderr)?.[1] ?? stderr;
  return forms
    .reduce((text, form) => text.replaceAll(form, '\0'), message)
    .replaceAll('\0', '(hidden)')
    .replaceAll(/\s+/g, ' ')
    .trim();
};

/** The objects as YAML, or what Helm printed when it failed. */
export type Rendered = { readonly manifest: string } | { readonly stderr: string };

/** The subject is a script. It prints its standard error, then its output and its exit status. */
const renderKind: ProbeKind<Rendered> = {
  name: 'helm template',
  looksAt: 'outside',
  secret: true,
  script: subjects =>
    subjects.map(subject => sh`{ objects=$( (${raw(subject)}) 2>&3 </dev/null); } 3>&1; printf '\0%s\0%s\0' "$objects" "$?"`).join('\n'),
  parse(stdout, subjects) {
    const fields = stdout.toString().split('\0');
    return subjects.map((_, index) => {
      const [stderr = '', manifest = '', status] = fields.slice(index * 3);
      if (status === undefined) return new KplayError('E_PROBE', 'helm template was interrupted');
      return status === '0' ? { manifest } : { stderr };
    });
  },
};

/** Renders with the cluster's API versions and `lookup`, and changes nothing. */
export const rendered = (helm: Helm, command: 'install' | 'upgrade', release: Release, archive: Buffer): Probe<Rendered> => ({
  kind: renderKind,
  subject: sh`[ -x ${helm.helm} ] || { echo 'Helm is not on the host yet' >&2; exit 1; }
${raw(withChart(helm, release, archive, ['template', '--dry-run=server', '--no-hooks', `--is-upgrade=${command === 'upgrade'}`]))}`,
});
