import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { listAgentKeys } from '../ssh/agent.ts';
import { type Hop, keyFilesOf } from '../ssh/hop.ts';
import { keyType } from '../ssh/known-hosts.ts';

export const isCertificate = (key: Buffer): boolean => keyType(key).includes('-cert-');

/** Where ssh looks for the certificates of a host's keys. IdentityFile may also name the certificate itself. */
export const certificateFilesOf = (hop: Hop): readonly string[] =>
  keyFilesOf(hop).map(file => (file.endsWith('-cert.pub') ? file : `${file}-cert.pub`));

/** One line for each user certificate, with the facts for which hosts usually reject one. A host does not give its reason. */
export const describeCertificates = async (hop: Hop): Promise<readonly string[]> => {
  const files = [...new Set([...hop.openssh.certificateFiles, ...certificateFilesOf(hop)])].filter(existsSync);
  const inAgent = hop.agentSocket === undefined ? [] : (await listAgentKeys(hop.agentSocket, hop.timeoutMs)).filter(isCertificate);
  const lines = await Promise.all([
    ...files.map(async file => describe(`Certificate ${file}`, await inspect(file), hop.user)),
    ...inAgent.map(async key =>
      describe('A certificate in the agent', await inspect('-', `${keyType(key)} ${key.toString('base64')}\n`), hop.user),
    ),
  ]);
  return lines;
};

/** The output of `ssh-keygen -L`, with times in UTC. Empty if it fails. */
const inspect = (file: string, input?: string): Promise<string> =>
  new Promise(resolve => {
    const options = { env: { ...process.env, TZ: 'UTC' }, timeout: 5000 };
    const { stdin } = execFile('ssh-keygen', ['-L', '-f', file], options, (error, stdout) => resolve(error ? '' : stdout));
    stdin?.on('error', () => undefined).end(input);
  });

const describe = (name: string, output: string, user: string): string => {
  if (output === '') return `${name} cannot be read.`;
  const [from, to] = [/Valid: (?:from|after) (\S+)/, /Valid: (?:from \S+ to|before) (\S+)/].map(pattern => pattern.exec(output)?.[1]);
  if (to !== undefined && Date.parse(`${to}Z`) < Date.now()) return `${name} expired at ${to}Z.`;
  if (from !== undefined && Date.parse(`${from}Z`) > Date.now()) return `${name} is not valid before ${from}Z.`;
  const principals =
    /Principals:(.*?)Critical Options:/s
      .exec(output)?.[1]
      ?.trim()
      .split(/\s*\n\s*/) ?? [];
  if (!principals.includes(user)) return `${name} has the principals ${principals.join(', ')}, not ${user}.`;
  return `${name} is valid for ${user}; the host may not trust its CA, ${/Signing CA: (\S+ \S+)/.exec(output)?.[1]}.`;
};
