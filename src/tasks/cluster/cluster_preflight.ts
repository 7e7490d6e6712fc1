import * as z from 'zod';
import type { Severity } from '../../cluster/finding.ts';
import { parseConnectivity } from '../../cluster/preflight/connectivity.ts';
import { CHECKS, type Finding, findingLines } from '../../cluster/preflight/finding.ts';
import { preflight } from '../../cluster/preflight/preflight.ts';
import { argsOf, choice, listOf, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';
import { clusterArg, clusterOf } from './preflight-args.ts';

const args = argsOf(() => ({
  cluster: clusterArg(),
  probed: z.record(z.string(), str).default({}).describe('The `output` of `cluster_probe` by host.'),
  failures: z.record(z.string(), str).default({}).describe('Why `cluster_inspect` failed, by host; empty where it did not.'),
  ignore: listOf(choice(...CHECKS))
    .default([])
    .describe('Checks whose errors are only warnings.'),
}));

const uninspected = ([host, message]: readonly [string, string]): Finding => ({
  host,
  check: 'inspection',
  severity: 'error',
  message: `the host cannot be inspected: ${message}`,
  remedy: 'log in as root or as a user who may use sudo (-K asks for its password)',
});

export const clusterPreflight = defineAction({
  name: 'cluster_preflight',
  summary: 'Run the preflight checks (requirements.md) on inspected hosts, print the warnings, and fail with a list of all errors.',
  args,
  run({ cluster: given, probed, failures, ignore }) {
    const cluster = clusterOf(given);
    const outputs = new Map(Object.entries(probed));
    const hosts = cluster.hosts.map(host => ({ ...host, connectivity: parseConnectivity(outputs.get(host.name) ?? '') }));
    const failed = Object.entries(failures).filter(([, message]) => message !== '');
    const findings = [...failed.map(uninspected), ...preflight({ ...cluster, hosts }, ignore)];
    const lines = (...severities: readonly Severity[]): readonly string[] =>
      findingLines(findings.filter(one => severities.includes(one.severity)));
    const [errors, warnings] = [lines('critical', 'error'), lines('warning')];
    if (errors.length === 0) return { changed: false, warnings };
    const heading = `Preflight found ${errors.length === 1 ? 'a problem' : `${errors.length} problems`}. Nothing was changed.`;
    return { changed: false, failed: true, warnings, msg: [heading, ...errors].join('\n    - ') };
  },
});
