import pLimit, { type LimitFunction } from 'p-limit';
import type { Layout, SurveyedHost } from '../../cluster/init/layout.ts';
import { connectivityScript, parseConnectivity, planProbes } from '../../cluster/preflight/connectivity.ts';
import { CLOCK_SCRIPT, clockOffset, inspectionScript } from '../../cluster/preflight/inspection.ts';
import { parseReport } from '../../cluster/preflight/report.ts';
import { KplayError } from '../../model/errors.ts';
import { TaintTracker } from '../../ansible/value/scope.ts';
import type { Value } from '../../ansible/value/value.ts';
import { realClock } from '../clock.ts';
import type { HostLinks } from '../connections/host-links.ts';
import type { Target } from './targets.ts';

const SCRIPT_TIMEOUT_MS = 180_000;
/** The default of etcd_data_dir. */
const ETCD_DATA = '/var/etcd/data';

export interface Reached {
  readonly target: Target;
  readonly host: SurveyedHost;
  readonly isRootLogin: boolean;
  /** Why the login user could not become root. The host was then inspected as that user. */
  readonly becomeError: KplayError | undefined;
}
export interface Failed {
  readonly target: Target;
  readonly error: KplayError;
}

/** Logs in to the hosts of `kplay init` and runs read-only scripts there, on at most `forks` hosts at a time. */
export class Survey {
  readonly #links: HostLinks;
  readonly #limit: LimitFunction;

  constructor(links: HostLinks, forks: number) {
    this.#links = links;
    this.#limit = pLimit(forks);
  }

  inspect(targets: readonly Target[]): Promise<readonly (Reached | Failed)[]> {
    return this.#limit.map(targets, async target => {
      try {
        return await this.#inspect(target);
      } catch (error) {
        if (error instanceof KplayError && error.code !== 'E_INTERRUPTED') return { target, error };
        throw error;
      }
    });
  }

  /** The layout with the results of its connectivity probes. `reached` is in the order of its hosts. */
  async probe(layout: Layout, reached: readonly Reached[]): Promise<Layout> {
    const plans = planProbes(layout);
    const hosts = await this.#limit.map(layout.hosts, async (host, i) => {
      const plan = plans.get(host.name);
      if (plan === undefined) return host;
      const { target, isRootLogin, becomeError } = reached[i]!;
      const output = await this.#run(target, connectivityScript(plan), !isRootLogin && becomeError === undefined);
      return { ...host, connectivity: parseConnectivity(output) };
    });
    return { ...layout, hosts };
  }

  async #inspect(target: Target): Promise<Reached> {
    // sudo drops SSH_CONNECTION, so it is read as the login user.
    const [uid, user = '', connection = ''] = (await this.#run(target, 'id -u; id -un; echo "$SSH_CONNECTION"', false)).split('\n');
    const requested = realClock.now();
    const offset = clockOffset(Number(await this.#run(target, CLOCK_SCRIPT, false)), requested, realClock.now());
    const isRootLogin = uid === '0';
    let becomeError: KplayError | undefined;
    const output = await this.#run(target, inspectionScript(ETCD_DATA), !isRootLogin).catch((error: unknown) => {
      if (!(error instanceof KplayError) || error.code !== 'E_BECOME') throw error;
      becomeError = error;
      return this.#run(target, inspectionScript(ETCD_DATA), false);
    });
    const host: SurveyedHost = {
      host: target.host,
      port: target.port,
      user: target.user ?? user,
      sshAddress: connection.split(' ')[2],
      report: parseReport(output),
      clockOffset: offset,
    };
    return { target, host, isRootLogin, becomeError };
  }

  async #run({ label, host, port, user }: Target, script: string, becomes: boolean): Promise<string> {
    const variables = new Map<string, Value | undefined>([
      ['ansible_host', host],
      ['ansible_port', port?.toString()],
      ['ansible_user', user],
      ['ansible_become', becomes],
    ]);
    const scope = { lookup: (name: string) => variables.get(name), names: () => [...variables.keys()], taint: new TaintTracker() };
    return (await this.#links.to(label, scope).run(script, SCRIPT_TIMEOUT_MS)).stdout.toString();
  }
}
