import type { ConnectionDefaults } from '../../engine/options.ts';
import type { Connector } from '../../model/session.ts';
import { connector } from '../../hosts/transport/connector.ts';
import type { HostKeyPolicy } from '../../hosts/transport/ssh/host-keys.ts';
import { realClock } from '../clock.ts';
import type { Io } from '../io.ts';
import { daemonLocation } from '../daemon/location.ts';
import type { Settings } from '../settings/settings.ts';
import type { CreateDaemonClient } from '../../hosts/transport/daemon-client.ts';
import { SocketDaemonClient } from '../daemon/connections/client.ts';

/** The connector for these settings. */
export const connectorOf = (settings: Settings, { emit, terminal, daemon }: Pick<Io, 'emit' | 'terminal' | 'daemon'>): Connector =>
  connector({
    clock: realClock,
    hostKeyPolicy: hostKeyPolicy(settings),
    keepaliveMs: 15_000,
    tell: (host, command, client) => emit({ type: 'session', host, command, ...(client !== undefined && { client }) }),
    warn: message => emit({ type: 'warning', message }),
    ...(terminal.stderr && { ask: prompt => terminal.ask(prompt, true) }),
    daemon: {
      createClient: daemon?.createClient ?? socketClient(emit),
      ...(settings.keepMs !== undefined && { keepMs: settings.keepMs }),
    },
    askPassphrase: async file => (terminal.stderr ? terminal.ask(`Enter passphrase for key '${file}': `, true) : undefined),
    ...(process.env['SSH_AUTH_SOCK'] && { agentSocket: process.env['SSH_AUTH_SOCK'] }),
  });

const socketClient =
  (emit: Io['emit']): CreateDaemonClient =>
  askPassphrase =>
    new SocketDaemonClient({
      clock: realClock,
      location: () => daemonLocation(process.env),
      warn: message => emit({ type: 'warning', message }),
      askPassphrase,
    });

/** ssh's arguments in the order of the variables that override them: ansible_ssh_args, -common_args, -extra_args. */
export const connectionDefaults = ({ sshArgs, sshCommonArgs, sshExtraArgs, ...settings }: Settings): ConnectionDefaults => {
  const given = [sshArgs, sshCommonArgs, sshExtraArgs];
  return { ...settings, ...(given.some(args => args !== undefined) && { sshArgs: given.map(args => args ?? '') }) };
};
export const hostKeyPolicy = ({ hostKeyChecking, acceptNew }: Pick<Settings, 'hostKeyChecking' | 'acceptNew'>): HostKeyPolicy => {
  if (!hostKeyChecking) return 'off';
  return acceptNew ? 'accept-new' : 'strict';
};
