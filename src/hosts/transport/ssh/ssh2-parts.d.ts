// Types of the internal parts of ssh2 that kplay uses. test/hosts/transport/ssh/ssh2-internals.test.ts checks that they are still true.
declare module 'ssh2/lib/agent.js' {
  const agent: Pick<typeof import('ssh2'), 'createAgent'>;
  export default agent;
}
declare module 'ssh2/lib/client.js' {
  import { Client } from 'ssh2';
  export default Client;
}
declare module 'ssh2/lib/protocol/crypto.js' {
  export type Make<Made> = (config: object) => Made;
  /** Only the ciphers for AES-GCM have the first two. */
  export interface Cipher {
    readonly _encSSLName?: string;
    readonly _encKey?: unknown;
    readonly _onWrite: (bytes: Uint8Array) => void;
    /** Makes a packet with room for the payload, which starts at the sixth byte. Everything else is filled in. */
    allocPacket(payloadBytes: number): Buffer;
    encrypt(packet: Buffer): void;
  }
  export interface Decipher {
    readonly _decipherKey?: unknown;
    decrypt(bytes: Buffer, from: number, to: number): void;
  }
  const ciphers: { createCipher: Make<Cipher>; createDecipher: Make<Decipher> };
  export default ciphers;
}
declare module 'ssh2/lib/protocol/keyParser.js' {
  const keys: Pick<typeof import('ssh2').utils, 'parseKey'>;
  export default keys;
}
declare module 'ssh2/lib/protocol/Protocol.js' {
  import type { ParsedKey } from 'ssh2';
  /** Signs a text and calls `done` with the signature. */
  export type Sign = (text: Buffer, done: (signature: Buffer) => void) => void;
  class Protocol {
    /** Asks the host whether it accepts a key or, given `sign`, logs in with the key. */
    authPK(user: string, key: ParsedKey, algorithm: string | undefined, sign?: Sign): void;
  }
  export default Protocol;
}
