// A web server for the tests of uri, in a process of its own: the programs run while the test waits. Prints its port.
const { readFileSync } = require('node:fs');
const { createServer } = require('node:http');
const { join } = require('node:path');

const answers = {
  '/json': (_, response) => {
    response.setHeader('Content-Type', 'application/json; charset=utf-8');
    response.setHeader('X-Two-Words', 'a');
    response.setHeader('Set-Cookie', ['a=1; Path=/', 'b=2']);
    response.end('{"a": [1, "é"]}');
  },
  '/text': (request, response) => {
    response.setHeader('Content-Type', 'text/plain');
    if (request.method === 'PUT') response.writeHead(405).end('read only\n');
    else response.end('one\ntwo\n');
  },
  '/big': (_, response) => response.end('big\n'.repeat(10_000)),
  '/stalls': (_, response) => response.writeHead(200, { 'Content-Length': 100 }).write('half'),
  '/breaks': (_, response) => response.writeHead(200, { 'Content-Length': 100 }).write('half', () => response.destroy()),
  '/endless': (_, response) => {
    const chunk = Buffer.alloc(1 << 20);
    response.on('drain', () => response.write(chunk)).write(chunk);
  },
  '/missing': (_, response) => {
    response.writeHead(404, { 'Content-Type': 'application/json' });
    response.end('{"why": "gone"}');
  },
  '/moved': (_, response) => {
    response.writeHead(302, { Location: '/text' });
    response.end();
  },
  '/files/dated.txt': (request, response) => {
    const changed = Date.UTC(2020, 0, 1);
    if (Date.parse(request.headers['if-modified-since'] ?? '') >= changed) return response.writeHead(304).end();
    response.setHeader('Last-Modified', new Date(changed).toUTCString());
    response.end('dated\n');
  },
  '/files/SHA256SUMS': (_, response) => {
    const { createHash } = require('node:crypto');
    response.end(`${'0'.repeat(64)}  other\n${createHash('sha256').update('dated\n').digest('hex')} *./dated.txt\n`);
  },
  '/named?x=1': (_, response) => {
    response.setHeader('Content-Disposition', 'attachment; filename="given.txt"');
    response.end('named\n');
  },
  '/two.asc': (_, response) => response.end(readFileSync(join(__dirname, '../../oracle/apt_keys/two.asc'))),
  '/echo': (request, response) => {
    const chunks = [];
    request.on('data', chunk => chunks.push(chunk));
    request.on('end', () => {
      const { method, headers } = request;
      response.setHeader('Content-Type', 'application/json');
      response.end(JSON.stringify({ method, headers, body: Buffer.concat(chunks).toString() }));
    });
  },
};
/** `/go/302?to=…` redirects; `/a/…` answers with what a redirect may change of a request. */
const redirecting = async (request, response) => {
  const { method, headers, url } = request;
  const { pathname, searchParams } = new URL(url, 'http://x');
  const body = await require('node:stream/consumers').text(request);
  const status = Number(/^\/go\/(\d+)$/.exec(pathname)?.[1] ?? 200);
  response.writeHead(status, { 'content-type': 'application/json', ...(status !== 200 && { location: searchParams.get('to') }) });
  response.end(JSON.stringify({ method, pathname, body, auth: headers.authorization, key: headers['x-key'], other: headers['x-other'] }));
};
const server = createServer((request, response) => {
  const answer = /^\/(?:go|a)\b/.test(request.url) ? redirecting : answers[request.url];
  if (answer) answer(request, response);
  else response.writeHead(500).end();
});
server.listen(0, '127.0.0.1', () => console.log(server.address().port));
