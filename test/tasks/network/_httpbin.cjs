// A server for comparisons with Ansible, on HTTP, HTTPS and a Unix socket. Its argument is a directory with cert.pem and key.pem. Prints its ports.
const { createHash } = require('node:crypto');
const { once } = require('node:events');
const { readFileSync } = require('node:fs');
const http = require('node:http');
const https = require('node:https');
const { join } = require('node:path');
const { text } = require('node:stream/consumers');
const { gzipSync } = require('node:zlib');

const LOGIN = { user: 'ann', password: 'p"w\\ d' };

const isDigestValid = ({ method, url, headers }) => {
  const fields = [...(headers.authorization ?? '').matchAll(/(\w+)=(?:"([^"]*)"|([^,]*))/g)];
  const { algorithm, qop, nc, cnonce, uri, opaque, response } = Object.fromEntries(
    fields.map(([, key, quoted, bare]) => [key, quoted ?? bare]),
  );
  const hash = value =>
    createHash(algorithm === 'SHA' ? 'sha1' : 'md5')
      .update(value)
      .digest('hex');
  const parts = [hash(`${LOGIN.user}:a, realm:${LOGIN.password}`), 'n0nce', ...(qop ? [nc, cnonce, qop] : []), hash(`${method}:${url}`)];
  return uri === url && opaque === 'op' && response === hash(parts.join(':'));
};
const isAuthorized = (request, challenge) =>
  challenge.startsWith('Digest')
    ? isDigestValid(request)
    : request.headers.authorization === `Basic ${Buffer.from(`${LOGIN.user}:${LOGIN.password}`).toString('base64')}`;

/** Clients differ in these without consequence. */
const UNREPORTED = ['accept', 'connection', 'proxy-connection'];

/**
 * The query describes the response: `status`, any number of `header`, a `body` in Latin-1, `gzip`, a `challenge` for requests without the
 * login, `modified` for a conditional GET, `loop`, `drop` and `hang`. The default body describes the request.
 */
const respond = async (request, response) => {
  const { method, url, socket } = request;
  const query = new URL(url, 'http://server').searchParams;
  const sent = await text(request);
  if (query.has('drop')) return socket.destroy();
  if (query.has('hang')) return;
  if (query.has('loop')) return response.writeHead(302, { Location: url, 'Content-Length': 0 }).end();
  if (query.has('challenge') && !isAuthorized(request, query.get('challenge')))
    return response.writeHead(401, { 'WWW-Authenticate': query.get('challenge'), 'Content-Length': 0 }).end();
  if (Date.parse(request.headers['if-modified-since']) >= Date.parse(query.get('modified'))) return response.writeHead(304).end();
  const headers = Object.entries(request.headers)
    .filter(([name]) => !UNREPORTED.includes(name))
    .map(([name, value]) => [name, name === 'cookie' ? value.split('; ').sort() : value.replace(/^Digest .*/, 'Digest')]);
  const tls = socket.encrypted && { client: socket.getPeerCertificate().subject?.CN, cipher: socket.getCipher().name };
  const echo = JSON.stringify({ method, url, headers: Object.fromEntries(headers.sort()), sent, ...tls });
  const plain = query.has('body') ? Buffer.from(query.get('body'), 'latin1') : Buffer.from(echo);
  const body = query.has('gzip') ? gzipSync(plain) : plain;
  const given = query.getAll('header').flatMap(header => header.split(/: (.*)/, 2));
  const type = given.includes('Content-Type') ? [] : ['Content-Type', 'application/json'];
  const encoding = query.has('gzip') ? ['Content-Encoding', 'gzip'] : [];
  response.writeHead(Number(query.get('status') ?? 200), [...given, ...type, ...encoding, 'Content-Length', body.length]).end(body);
};

const [cert, key] = ['cert.pem', 'key.pem'].map(name => readFileSync(join(process.argv[2], name)));
const ciphers = 'ECDHE-ECDSA-AES256-GCM-SHA384:ECDHE-ECDSA-AES128-GCM-SHA256';
const servers = [
  http.createServer(respond).listen(0, '127.0.0.1'),
  https
    .createServer({ cert, key, ciphers, requestCert: true, rejectUnauthorized: false, maxVersion: 'TLSv1.2' }, respond)
    .listen(0, '127.0.0.1'),
  http.createServer(respond).listen(join(process.argv[2], 'socket')),
];
Promise.all(servers.map(server => once(server, 'listening'))).then(() => console.log(servers[0].address().port, servers[1].address().port));
