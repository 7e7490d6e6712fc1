import { randomBytes } from 'node:crypto';
import ciphers from 'ssh2/lib/protocol/crypto.js';
import { expect, test } from 'vitest';
import '../../../../src/hosts/transport/ssh/ssh2-ciphers.ts';

test.for(['aes-128-gcm', 'aes-256-gcm'])('packets of %s made in one place are read as they were written', sslName => {
  const info = { sslName, keyLen: sslName === 'aes-128-gcm' ? 16 : 32, ivLen: 12 };
  const [key, iv] = [randomBytes(info.keyLen), randomBytes(info.ivLen)];
  const written: Uint8Array[] = [];
  const read: Buffer[] = [];
  // `forceNative` means Node.js' own functions instead of ssh2's native code, which the build of kplay leaves out.
  const both = { seqno: 0, forceNative: true };
  const outbound = {
    ...both,
    onWrite: (bytes: Uint8Array) => written.push(bytes),
    cipherInfo: info,
    cipherKey: key,
    cipherIV: Buffer.from(iv),
  };
  const onPayload = (payload: Buffer): void => void read.push(Buffer.from(payload));
  const inbound = { ...both, onPayload, decipherInfo: info, decipherKey: key, decipherIV: Buffer.from(iv) };
  const cipher = ciphers.createCipher({ outbound });
  const payloads = [...Array.from({ length: 40 }, (_, i) => i + 1), 32_777, 9].map(size => randomBytes(size));
  for (const payload of payloads) {
    const packet = cipher.allocPacket(payload.length);
    packet.set(payload, 5);
    cipher.encrypt(packet);
  }
  const bytes = Buffer.concat(written);
  ciphers.createDecipher({ inbound }).decrypt(bytes, 0, bytes.length);
  expect(read).toEqual(payloads);
});
