import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { Addresses, becomeOf } from '../../engine/remote/address.ts';
import { Kubernetes, NODES } from '../../cluster/kubernetes/client.ts';
import { KplayError } from '../../model/errors.ts';
import type { Event } from '../../model/event.ts';
import type { Connection } from '../../model/session.ts';
import type { ClusterDriver } from './cluster-operator.ts';
import type { Cluster } from './resources.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { realClock } from '../clock.ts';
import type { Io } from '../io.ts';
import type { Config } from '../settings/config.ts';
import { hostSettings, runSettings } from '../settings/settings.ts';
import { runPlaybooks } from '../run/playbooks.ts';
import { connectionDefaults, connectorOf } from '../connections/connector.ts';
import { inventoryLockHolder, withInventoryLock } from '../run/inventory-lock.ts';
import { Project } from '../project/project.ts';
import { runLog } from '../output/run-logs.ts';
import { removeOldLogs } from '../../engine/journal/retention.ts';
import type { System } from '../system.ts';
import { tunnelOver } from '../connections/api-tunnel.ts';
import { withoutControls } from '../../model/text/controls.ts';
import { redactText } from '../report/redact.ts';
import type { Options } from '../settings/definitions/index.ts';

interface SshDriverOptions {
  readonly flags: Options;
  readonly config: Config;
  readonly system: System;
  readonly io: Io;
  /** The directory with one subdirectory for each cluster. */
  readonly inventories: string;
  readonly kubeconfig: string;
  readonly namespace: string;
  readonly log: (message: string) => void;
}

const KUBECONFIG = '/etc/kubernetes/admin.conf';
const KEPT_LOGS = { ageMs: 30 * 86_400_000 };

/** Connects to clusters over SSH and runs kplay's runbooks on them, with the same inventory that manual runs use. */
export const sshDriver = (options: SshDriverOptions): ClusterDriver => {
  const { flags, config, system, io, log } = options;
  return {
    async connect(cluster, signal) {
      const inventory = [inventoryFile(cluster, options)];
      const settings = await hostSettings({ ...flags, inventory }, config, system, { readsPasswords: false });
      const project = new Project(settings);
      const [connector, addresses] = [connectorOf(settings, io), new Addresses(connectionDefaults(settings))];
      const keyword = (): undefined => undefined;
      let lastError: unknown = new KplayError('E_INVENTORY', 'the inventory has no hosts in the group masters');
      try {
        for (const master of project.inventory.match('masters').hosts) {
          const scope = project.hostScope(master, dirname(inventory[0]!));
          const address = addresses.of(master.name, scope, keyword, undefined);
          const become = becomeOf(scope, keyword, addresses.defaults, address);
          try {
            return await apiOver(await connector.connect(address, signal), { host: master.name, become, signal });
          } catch (error) {
            lastError = error;
          }
        }
        throw lastError;
      } finally {
        project.close();
      }
    },
    busyWith: cluster => inventoryLockHolder(inventoryFile(cluster, options)),
    async run(cluster, { runbook, vars }, signal) {
      const inventory = [inventoryFile(cluster, options)];
      const logs = join(dirname(inventory[0]!), 'runs');
      try {
        const settings = await runSettings([runbook], { ...flags, inventory, extraVars: [JSON.stringify(vars)] }, config, system);
        const report = runLog(logs, settings, log);
        const failures = new Failures();
        try {
          const emit: Io['emit'] = untimed => {
            const event = { time: realClock.now().toISOString(), ...untimed } as Event;
            report.handle(event);
            failures.handle(event);
          };
          const diagnose: Io['diagnose'] = found => found.forEach(({ severity, message }) => severity === 'error' && failures.add(message));
          const work = (): Promise<number> => runPlaybooks(settings, { ...io, emit, diagnose, signal, resultsUnread: false });
          const exitCode = await withInventoryLock(settings.inventory, 'run', work);
          return exitCode === 0 ? undefined : withoutControls(redactText(failures.first ?? `exit code ${exitCode}`, settings.secrets));
        } finally {
          await report.close();
          removeOldLogs(logs, KEPT_LOGS, realClock.now());
        }
      } catch (error) {
        if (error instanceof KplayError) return error.message;
        throw error;
      }
    },
  };
};

const apiOver = async (connection: Connection, where: Parameters<typeof tunnelOver>[1]): Promise<Kubernetes> => {
  const close = (): void => void connection.close().catch(() => undefined);
  try {
    const api = await Kubernetes.connect(tunnelOver(connection, where), { kubeconfig: KUBECONFIG });
    // The host may be reachable while its API server is down.
    await api.resource(NODES.apiVersion, NODES.kind);
    where.signal.addEventListener('abort', () => (api[Symbol.dispose](), close()), { once: true });
    return api;
  } catch (error) {
    close();
    throw error;
  }
};

/** Keeps the first error of a run: later ones are usually its consequences. */
class Failures {
  first: string | undefined;
  add(message: string): void {
    this.first ??= message;
  }
  handle(event: Event): void {
    if (event.type !== 'outcome') return;
    const { task, host, status, message = status } = event.outcome;
    if (status === 'failed' || status === 'unreachable') this.add(`${host}: ${task.name}: ${message}`);
  }
}

/**
 * The cluster's inventory: a script that prints its Machines, created on first use. Manual runs use it too, and group_vars, host_vars and
 * the CAs are stored beside it.
 */
const inventoryFile = ({ metadata: { name } }: Cluster, { inventories, kubeconfig, namespace, system }: SshDriverOptions): string => {
  const file = join(inventories, name, 'machines');
  if (existsSync(file)) return file;
  makeDirectory(dirname(file), 0o700);
  const command = sh`exec ${join(system.home, 'bin/kplay')} machines ${name} --namespace ${namespace} --kubeconfig ${kubeconfig} "$@"`;
  writeFileSync(file, `#!/bin/sh\n${command}\n`, { mode: 0o755, flag: 'wx' });
  return file;
};
