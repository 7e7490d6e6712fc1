import { connect } from 'node:net';

/** SSH_AGENTC_REQUEST_IDENTITIES and its answer (draft-miller-ssh-agent). */
const REQUEST = Buffer.from([0, 0, 0, 1, 11]);
const ANSWER = 12;

/**
 * All public keys of an agent in wire format, including the certificates and FIDO keys that ssh2 skips. An agent that does not respond has
 * none: the login reports that.
 */
export const listAgentKeys = (path: string, timeoutMs: number): Promise<readonly Buffer[]> =>
  new Promise(resolve => {
    let received = Buffer.alloc(0);
    const socket = connect({ path, timeout: timeoutMs });
    socket.on('timeout', () => socket.destroy());
    socket.on('error', () => resolve([])).on('close', () => resolve([]));
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      if (received.length < 4 || received.length < 4 + received.readUInt32BE(0)) return;
      resolve(received[4] === ANSWER ? keysIn(received.subarray(9)) : []);
      socket.destroy();
    });
    socket.write(REQUEST);
  });

/** Each key is followed by its comment. */
const keysIn = (list: Buffer): readonly Buffer[] => {
  const strings: Buffer[] = [];
  for (let at = 0; at + 4 <= list.length; at += 4 + list.readUInt32BE(at))
    strings.push(list.subarray(at + 4, at + 4 + list.readUInt32BE(at)));
  return strings.filter((_, index) => index % 2 === 0);
};
