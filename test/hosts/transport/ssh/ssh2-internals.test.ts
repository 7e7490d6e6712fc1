import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { ALGORITHMS } from '../../../../src/hosts/transport/ssh/host-keys.ts';

/** The version whose insides src/hosts/transport/ssh/ssh2*.ts was written for. Change it here and in package.json once the other tests pass. */
const VERSION = '1.17.0';
const CIPHERS = 'ssh2 has changed: compare src/hosts/transport/ssh/ssh2-ciphers.ts with lib/protocol/crypto.js of ssh2';

const versionIn = (file: string): { version: string; devDependencies: Record<string, string> } => JSON.parse(readFileSync(file, 'utf8'));

test('ssh2 is the exact version that kplay was checked with', () => {
  const message =
    'kplay replaces functions inside ssh2: check src/hosts/transport/ssh/ssh2*.ts against the new version, then change VERSION here';
  const wanted = versionIn('package.json').devDependencies['ssh2'];
  const installed = versionIn('node_modules/ssh2/package.json').version;
  expect({ wanted, installed }, message).toEqual({ wanted: VERSION, installed: VERSION });
});

test.for([
  ['ssh2/lib/agent.js', 'createAgent'],
  ['ssh2/lib/client.js', 'connect'],
  ['ssh2/lib/protocol/crypto.js', 'createCipher'],
  ['ssh2/lib/protocol/crypto.js', 'createDecipher'],
  ['ssh2/lib/protocol/keyParser.js', 'parseKey'],
  ['ssh2/lib/protocol/Protocol.js', 'authPK'],
] as const)('%s has %s', async ([file, name]) => {
  const { default: part } = (await import(file).catch(() => ({}))) as { default?: Record<string, unknown> & { prototype?: object } };
  const found = { ...part, ...(part?.prototype && Object.getOwnPropertyDescriptors(part.prototype)) }[name];
  expect(found, `ssh2 has moved ${name} of ${file}, which src/hosts/transport/ssh/ssh2*.ts needs`).toBeDefined();
});

test("ssh2's own algorithms for host keys are kplay's, in the same order", () => {
  const { DEFAULT_SERVER_HOST_KEY } = createRequire(import.meta.url)('ssh2/lib/protocol/constants.js') as Record<string, unknown>;
  expect(DEFAULT_SERVER_HOST_KEY).toEqual(ALGORITHMS);
});

test('the ciphers for AES-GCM have the fields that kplay replaces, and write the packet itself only for its length', async () => {
  const { createCipher, createDecipher } = (await import('ssh2/lib/protocol/crypto.js')).default;
  const [key, iv] = [randomBytes(32), randomBytes(12)];
  const info = { sslName: 'aes-256-gcm', keyLen: 32, ivLen: 12 };
  const written: Uint8Array[] = [];
  const both = { seqno: 0, forceNative: true };
  const onWrite = (bytes: Uint8Array): void => void written.push(bytes);
  const cipher = createCipher({ outbound: { ...both, onWrite, cipherInfo: info, cipherKey: key, cipherIV: Buffer.from(iv) } });
  const decipher = createDecipher({
    inbound: { ...both, onPayload: () => undefined, decipherInfo: info, decipherKey: key, decipherIV: Buffer.from(iv) },
  });
  expect({ ...cipher }, CIPHERS).toMatchObject({ _encSSLName: 'aes-256-gcm', _encKey: key, _onWrite: onWrite });
  expect({ ...decipher }, CIPHERS).toMatchObject({ _decipherKey: key });

  const packet = cipher.allocPacket(20);
  expect([packet.length % 16, packet.readUInt32BE(), packet[4]! >= 4], CIPHERS).toEqual([4, packet.length - 4, true]);
  cipher.encrypt(packet);
  const ofPacket = written.filter(bytes => bytes.buffer === packet.buffer && bytes.byteOffset === packet.byteOffset);
  expect([written[0]?.length, ofPacket.length], CIPHERS).toEqual([4, 1]);
});
