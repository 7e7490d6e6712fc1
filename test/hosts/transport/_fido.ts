import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { onTestFinished } from 'vitest';

const TYPE = 'sk-ssh-ed25519@openssh.com';
const uint32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
const strings = (...values: readonly (string | Buffer)[]): Buffer =>
  Buffer.concat(values.flatMap(value => [uint32(Buffer.byteLength(value)), Buffer.from(value)]));
const sha256 = (data: string | Buffer): Buffer => createHash('sha256').update(data).digest();

/** An SSH agent with a FIDO key in software (OpenSSH's PROTOCOL.u2f), for the rest of the test. Resolves with the public key. */
export const startFidoAgent = async (path: string): Promise<string> => {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const blob = strings(TYPE, publicKey.export({ type: 'spki', format: 'der' }).subarray(-32), 'ssh:');
  const answer = (request: Buffer): Buffer => {
    const [list, listed, signRequest, signed, failure] = [11, 12, 13, 14, 5];
    if (request[0] === list) return Buffer.concat([Buffer.of(listed), uint32(1), strings(blob, 'token')]);
    if (request[0] !== signRequest) return Buffer.of(failure);
    const touchedOnce = Buffer.of(1, 0, 0, 0, 1);
    const signature = sign(null, Buffer.concat([sha256('ssh:'), touchedOnce, sha256(request.subarray(9 + blob.length, -4))]), privateKey);
    return Buffer.concat([Buffer.of(signed), strings(Buffer.concat([strings(TYPE, signature), touchedOnce]))]);
  };
  const server = createServer(socket => {
    let received = Buffer.alloc(0);
    socket.on('error', () => socket.destroy());
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      if (received.length < 4 || received.length < 4 + received.readUInt32BE(0)) return;
      socket.write(strings(answer(received.subarray(4))));
      received = Buffer.alloc(0);
    });
  });
  await once(server.listen(path), 'listening');
  onTestFinished(() => void server.close());
  return `${TYPE} ${blob.toString('base64')}`;
};
