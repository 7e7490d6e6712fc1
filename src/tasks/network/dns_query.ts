import { addAbortSignal } from 'node:stream';
import type * as z from 'zod';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import { unlessAborted } from '../../model/abort.ts';
import { KplayError } from '../../model/errors.ts';
import { argsOf, int, str } from '../arguments/args.ts';
import { defineApi, keepTunnel } from '../arguments/define.ts';

const args = argsOf(() => ({
  name: str.describe('Fully qualified domain name. Search domains are not used.'),
  server: str.describe('Address of the DNS server, as reached from the host.'),
  port: int.default(53).describe('TCP port of the DNS server.'),
  timeout: int.default(5).describe('Seconds to wait for the response.'),
}));
type Query = z.output<typeof args>;

/** The answer's response code and A records. */
const ask = async ({ name, server, port, timeout }: Query, tunnel: ApiTunnel) => {
  const { streamDecode, streamEncode, RECURSION_DESIRED } = await import('dns-packet');
  const signal = AbortSignal.any([tunnel.signal, AbortSignal.timeout(timeout * 1000)]);
  const connecting = tunnel.connect(server, port).then(stream =>
    addAbortSignal(
      signal,
      stream.on('error', () => stream.destroy()),
    ),
  );
  const stream = await unlessAborted(connecting, signal);
  stream.write(streamEncode({ type: 'query', flags: RECURSION_DESIRED, questions: [{ type: 'A', name }] }));
  let received = Buffer.alloc(0);
  for await (const chunk of stream) {
    received = Buffer.concat([received, chunk as Buffer]);
    // Over TCP a message follows its length (RFC 1035, 4.2.2).
    if (received.length < 2 || received.length < 2 + received.readUInt16BE()) continue;
    const { answers = [], flags = 0 } = streamDecode(received);
    return { code: flags & 0xf, addresses: answers.flatMap(answer => (answer.type === 'A' ? [answer.data] : [])) };
  }
  throw new Error('the connection was closed');
};

const CODES: Readonly<Record<number, string>> = { 0: 'no A record', 2: 'SERVFAIL', 3: 'NXDOMAIN', 5: 'REFUSED' };

export const dnsQuery = defineApi({
  name: 'dns_query',
  summary: 'Resolve a name to IPv4 addresses at a given DNS server, over TCP from the host. Fails if there are none.',
  args,
  prepare: (query: Query) => query,
  connect: keepTunnel,
  async observe(query: Query, { tunnel }): Promise<readonly string[]> {
    const failure = (why: string, cause?: unknown): KplayError =>
      new KplayError('E_STATE', `${query.server} does not resolve ${query.name} for ${tunnel.host}: ${why}`, {
        hint: "check the DNS server's logs, and that it can reach its upstream servers",
        cause,
      });
    const { code, addresses } = await ask(query, tunnel).catch((error: Error) => {
      tunnel.signal.throwIfAborted();
      throw failure(/^(Abort|Timeout)Error$/.test(error.name) ? `no response within ${query.timeout} s` : error.message, error);
    });
    if (addresses.length === 0) throw failure(CODES[code] ?? `response code ${code}`);
    return addresses;
  },
  analyze: () => [],
  act: async () => undefined,
  result: (_query, addresses) => ({ addresses }),
});
