import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import ssh2 from 'ssh2';

export interface Host {
  readonly name: string;
  readonly address: string;
  readonly user: string;
  readonly keyFile: string;
}

/**
 * Runs a shell script on a host with plain ssh2, and returns its stdout. By default ssh2 leaves Nagle's algorithm on; `noDelay` sets
 * TCP_NODELAY.
 */
const runOn = (host: Host, script: string, noDelay: boolean): Promise<string> =>
  new Promise((resolve, reject) => {
    const client = new ssh2.Client();
    client.on('error', reject);
    client.on('ready', () =>
      client.exec('exec /bin/sh', (error, channel) => {
        if (error) return reject(error);
        const out: Buffer[] = [];
        const err: Buffer[] = [];
        channel.on('data', (chunk: Buffer) => out.push(chunk));
        channel.stderr.on('data', (chunk: Buffer) => err.push(chunk));
        channel.on('close', (code: number) => {
          client.end();
          if (code === 0) resolve(Buffer.concat(out).toString());
          else reject(new Error(`${host.name}: status ${code}: ${Buffer.concat(err).toString()}`));
        });
        channel.end(script);
      }),
    );
    client.connect({
      ...(noDelay ? { sock: connect({ host: host.address, port: 22, noDelay: true }) } : { host: host.address }),
      username: host.user,
      privateKey: readFileSync(host.keyFile),
    });
  });

export const runOnAll = (hosts: readonly Host[], script: string, noDelay = false): Promise<readonly string[]> =>
  Promise.all(hosts.map(host => runOn(host, script, noDelay)));
