import { createSecretKey, randomFillSync } from 'node:crypto';
import ciphers, { type Cipher, type Make } from 'ssh2/lib/protocol/crypto.js';

// Replaces two functions of ssh2. Its client copies them when it is loaded, so this file has to be loaded before.

/**
 * With AES-GCM, ssh2 makes a new cipher for each packet. If the key is given as bytes, Node.js makes a key object of them each time, which takes 22 of 26 µs.
 * Here the key object is made once.
 */
const withKeyObject =
  <Made extends object>(make: Make<Made>, name: keyof Made): Make<Made> =>
  config => {
    const cipher = make(config);
    const key = cipher[name];
    return key instanceof Uint8Array ? Object.assign(cipher, { [name]: createSecretKey(key) }) : cipher;
  };

/**
 * ssh2 allocates a buffer for each packet, and V8 collects garbage in its whole heap for every 16 MB of them. That took a third of the time for a large
 * file. A packet is filled and encrypted in one go, so the next one can use the same buffer. If there is none for long, the garbage collector may free
 * the buffer. Only the length, four bytes, is written from the packet itself, so only that is copied. The rest is written from the encrypted copy.
 */
const withReusedBuffer =
  (make: Make<Cipher>): Make<Cipher> =>
  config => {
    const cipher = make(config);
    if (!cipher._encSSLName?.endsWith('-gcm')) return cipher;
    const write = cipher._onWrite;
    let reusable = new WeakRef(Buffer.alloc(0));
    return Object.assign(cipher, {
      _onWrite: (bytes: Uint8Array) => write(bytes.length === 4 ? Buffer.from(bytes) : bytes),
      /** A packet has its length, the length of the padding, the payload, and at least four random bytes, in whole blocks after the length (RFC 4253, 6). */
      allocPacket(payloadBytes: number): Buffer {
        const paddingBytes = 4 + (-(payloadBytes + 5) & 15);
        const sizeBytes = 5 + payloadBytes + paddingBytes;
        let buffer = reusable.deref();
        if (buffer === undefined || buffer.length < sizeBytes) reusable = new WeakRef((buffer = Buffer.allocUnsafeSlow(sizeBytes)));
        const packet = buffer.subarray(0, sizeBytes);
        packet.writeUInt32BE(sizeBytes - 4);
        packet[4] = paddingBytes;
        return randomFillSync(packet, 5 + payloadBytes);
      },
    });
  };

ciphers.createCipher = withReusedBuffer(withKeyObject(ciphers.createCipher, '_encKey'));
ciphers.createDecipher = withKeyObject(ciphers.createDecipher, '_decipherKey');
