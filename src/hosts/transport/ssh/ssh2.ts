// Has to be first: it replaces functions that the other modules copy when they are loaded.
import './ssh2-ciphers.ts';
// Not the package's index, which also loads its server, SFTP and HTTP agents: a fifth of the time to load it.
import agent from 'ssh2/lib/agent.js';
import Client from 'ssh2/lib/client.js';
import keys from 'ssh2/lib/protocol/keyParser.js';
import Protocol, { type Sign } from 'ssh2/lib/protocol/Protocol.js';

// ssh2 keeps a few small buffers of a login as long as the connection lasts, and each keeps the whole pool that it is a slice of. With the default of Node.js,
// that would be 64 KiB for each host, and with 8 KiB still 11 kB.
Buffer.poolSize = 1024;

/** The hashes of an RSA key's signature algorithms. With other keys, the key determines the hash. */
const HASHES: Readonly<Record<string, string>> = { 'rsa-sha2-256': 'sha256', 'rsa-sha2-512': 'sha512', 'ssh-rsa': 'sha1' };

const { authPK } = Protocol.prototype;
/**
 * ssh2 first asks the host whether it would accept a key. That costs a round trip, and sshd answers it like a failed attempt, not before 5 ms have passed
 * (auth2.c). Here a private key signs at once, as OpenSSH's client does with a key that has no public half. An agent is still asked only for signatures that
 * are needed, because it may ask its user.
 */
Protocol.prototype.authPK = function (user, key, algorithm, sign) {
  const signAtOnce: Sign = (text, done) => {
    const signature: Buffer | Error = key.sign(text, algorithm === undefined ? undefined : HASHES[algorithm]);
    if (signature instanceof Error) authPK.call(this, user, key, algorithm);
    else done(signature);
  };
  authPK.call(this, user, key, algorithm, sign ?? (key.isPrivateKey() ? signAtOnce : undefined));
};

export const ssh2 = { Client, createAgent: agent.createAgent, utils: { parseKey: keys.parseKey } };
