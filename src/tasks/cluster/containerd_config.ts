import type { TomlTable, TomlValue } from 'smol-toml';
import { type ContainerdSettings, mergeContainerdConfig, WRITTEN_BY_KPLAY } from '../../cluster/artifacts/containerd-config.ts';
import { proxyDropIn } from '../../cluster/artifacts/containerd-sources.ts';
import { loginsByHost } from '../../cluster/artifacts/sources.ts';
import { extendError, KplayError } from '../../model/errors.ts';
import { isFields } from '../../model/json.ts';
import type { Changes, Fields, Plain, Step } from '../../model/module.ts';
import { HIDDEN } from '../../model/secrets.ts';
import { secret } from '../../hosts/probes/content.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { argsOf, bool, choice, dict, path, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { removeFile, stillHolds, unchangedFile } from '../files/precondition.ts';
import { sourcesArg, sourcesOf } from './artifact-args.ts';
import { writeSteps } from './host-text.ts';

const args = argsOf(() => ({
  path: path.default('/etc/containerd/config.toml').describe('The file. One that kplay did not write is backed up beside it.'),
  version: choice('2', '3').default('3').describe('The config version of a new file. containerd 1 needs 2.'),
  sandbox_image: str.describe('The pause image.'),
  systemd_cgroup: bool.default(true).describe('Use the systemd cgroup driver in every runc-based runtime.'),
  restrict_oom_score_adj: bool.default(false).describe("Keep containers' OOM scores from being lower than containerd's."),
  hosts_dir: path.default('/etc/containerd/certs.d').describe('The directory of the hosts.toml files.'),
  needs_hosts: bool.default(true).describe('Fail for inline registry settings that exclude `hosts_dir`. Otherwise they win.'),
  cni_bin_dir: path.default('/opt/cni/bin').describe('The directory of the CNI plugins.'),
  cni_conf_dir: path.default('/etc/cni/net.d').describe('The directory of the CNI configuration.'),
  extra: dict.default({}).describe('Further settings, in the structure of the file. They win over all others.'),
  proxy_file: path.default('/etc/systemd/system/containerd.service.d/kplay-proxy.conf').describe('The drop-in that sets the proxy.'),
  sources: sourcesArg(),
}));

interface Ready {
  readonly path: string;
  readonly settings: ContainerdSettings;
  readonly proxyFile: string;
  readonly dropIn: string | undefined;
}
interface Seen {
  readonly at: Stat;
  readonly config: Buffer | undefined;
  readonly dropIn: Buffer | undefined;
}
interface Plan {
  readonly changes: Changes;
  readonly steps: readonly Step[];
}

const tomlTable = (fields: Fields): TomlTable => Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, tomlValue(value)]));
const tomlValue = (value: Plain): TomlValue => {
  if (value === null) throw new KplayError('E_ARGS', 'runtime_containerd_config has an empty value, which TOML cannot express');
  if (typeof value === 'string' || typeof value === 'boolean') return value;
  if (Array.isArray(value)) return value.map(tomlValue);
  if (isFields(value)) return tomlTable(value);
  return /^-?\d+$/.test(String(value)) ? BigInt(String(value)) : Number(value);
};

const planConfig = ({ path: file, settings }: Ready, { at, config }: Seen): Plan => {
  const old = config?.toString() ?? '';
  try {
    const { text, changes } = mergeContainerdConfig(old, settings);
    if (changes.length === 0) return { changes, steps: [] };
    const backup = config !== undefined && !old.startsWith(WRITTEN_BY_KPLAY);
    const steps = writeSteps({
      path: at.realPath ?? file,
      text,
      precondition: unchangedFile(at, config),
      backup,
      oldFile: at.target,
      isPrivate: settings.logins.size > 0,
    });
    return { changes: changes.map(change => ({ ...change, path: file })), steps };
  } catch (error) {
    throw error instanceof KplayError ? extendError(error, { message: `${file}: ${error.message}` }) : error;
  }
};

const planProxy = ({ proxyFile, dropIn }: Ready, seen: Seen): Plan => {
  if (dropIn === seen.dropIn?.toString()) return { changes: [], steps: [] };
  const precondition = stillHolds(proxyFile, seen.dropIn);
  return {
    changes: [{ path: proxyFile, key: 'proxy', before: seen.dropIn ? HIDDEN : null, after: dropIn ? HIDDEN : null }],
    steps:
      dropIn === undefined
        ? [removeFile(proxyFile, precondition)]
        : writeSteps({ path: proxyFile, text: dropIn, precondition, isPrivate: true }),
  };
};

export const containerdConfig = definePrepared<Seen, Ready, Plan>()({
  name: 'containerd_config',
  summary: "Merge a cluster's settings and registry logins into containerd's config.toml, and set its proxy. containerd is not restarted.",
  args,
  reach: 'host',

  async prepare(params, controller) {
    const sources = await sourcesOf(params.sources, controller);
    const settings: ContainerdSettings = {
      version: params.version === '2' ? 2 : 3,
      sandboxImage: params.sandbox_image,
      systemdCgroup: params.systemd_cgroup,
      restrictOomScoreAdj: params.restrict_oom_score_adj,
      hostsDirectory: params.hosts_dir,
      needsHosts: params.needs_hosts,
      cniBinDirectory: params.cni_bin_dir,
      cniConfDirectory: params.cni_conf_dir,
      logins: loginsByHost(sources),
      extra: tomlTable(params.extra),
    };
    return { path: params.path, settings, proxyFile: params.proxy_file, dropIn: proxyDropIn(sources) };
  },
  observe: ready => ({
    at: { kind: stat, subject: ready.path },
    config: { kind: secret, subject: ready.path },
    dropIn: { kind: secret, subject: ready.proxyFile },
  }),
  analyze(ready, seen) {
    const plans = [planConfig(ready, seen), planProxy(ready, seen)];
    return { changes: plans.flatMap(plan => plan.changes), steps: plans.flatMap(plan => plan.steps) };
  },
  act: (_ready, _seen, { steps }) => steps,
  result: ready => ({ path: ready.path }),
});
