import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Fields } from '../../../src/model/module.ts';
import { type Scenario, type Step, stepsOf } from '../_scenario.ts';

/** Where _httpbin.cjs listens, and its directory. */
export interface Server {
  readonly http: string;
  readonly https: string;
  readonly directory: string;
}

type Query = Readonly<Record<string, string | number | readonly string[]>>;
const queryOf = (query: Query): string =>
  new URLSearchParams(
    Object.entries(query).flatMap(([key, values]) => [values].flat().map((value): [string, string] => [key, String(value)])),
  ).toString();
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

const APT_KEYS = readFileSync(new URL('../../oracle/apt_keys/two.asc', import.meta.url), 'utf8');
const LOGIN = { url_username: 'ann', url_password: 'p"w\\ d' };
const BASIC = 'Basic realm="r"';
const DIGEST = 'Digest realm="a, realm", nonce="n0nce", opaque="op"';
const COMMON = {
  sharesNetwork: true,
  ignored: ['connection', 'keep_alive'],
  varying: ['date', 'elapsed', 'src', 'backup_file'],
  inspect: String.raw`cd /mnt; find . -type f ! -name '*~' -printf '%p %m %u %g\n' -exec cksum {} + | sort; ls | grep -c '~$'`,
};

export const httpScenarios = ({ http, https, directory }: Server): readonly Scenario[] => {
  const at = (query: Query, path = '/'): string => `${http}${path}?${queryOf(query)}`;
  const to = (location: string, status = 302, ...more: readonly string[]): string =>
    at({ status, body: '', header: [`Location: ${location}`, ...more] }, '/a/b/c');
  const secure = (body: string): string => `${https}/?${queryOf({ body })}`;
  const uri = stepsOf('uri', { url: `${http}/` });
  const get = stepsOf('get_url', { url: at({ body: 'text' }, '/name.txt'), dest: '/mnt/file' });
  const tls = { client_cert: `${directory}/cert.pem`, client_key: `${directory}/key.pem` };
  const netrc = (text: string): Partial<Step> => ({ before: `printf '${text}' >/root/netrc`, env: { NETRC: '/root/netrc' } });
  const elsewhere = http.replace('127.0.0.1', 'localhost');

  const redirects = ['all', 'safe', 'urllib2', 'none'].flatMap(follow_redirects =>
    [301, 302, 303, 307, 308].flatMap(status =>
      (follow_redirects === 'none' ? ['GET'] : ['GET', 'POST', 'PUT']).map(method =>
        uri({ url: to('/next', status), method, follow_redirects, ...(method !== 'GET' && { body: { a: 1 }, body_format: 'json' }) }),
      ),
    ),
  );
  const locations = ['d', './d/', '../d', '../../../../d', '..', '?x=1', '/d/./e/../f?x=../y#z', '/a b', '/\xfc', `${elsewhere}/d`];
  const names = [
    'attachment; filename="a \xfc.txt"',
    'attachment;filename=b.txt',
    'inline; filename="c.txt"',
    'attachment; filename="d;e"',
  ];
  const bodies: readonly Fields[] = [
    {},
    { body: '' },
    { body: 'a=b&c' },
    { body_format: 'json' },
    { body_format: 'json', body: '{"as": "is"}', headers: { 'content-type': 'application/merge-patch+json' } },
    { body_format: 'json', body: [1, 'é', null, { b: true }] },
    { body_format: 'form-urlencoded' },
    { body_format: 'form-urlencoded', body: { a: 'é ~*/', b: [1, null, false], c: null, d: { e: 1 } } },
    { body_format: 'form-urlencoded', body: [['a', 1], ['a', ['b', 'c']]] },
    { body_format: 'form-urlencoded', body: [['a', 'b', 'c']] },
    { src: '/etc/debian_version', remote_src: true, body_format: 'json' },
  ]; // prettier-ignore

  return [
    {
      ...COMMON,
      name: 'redirects',
      isSlow: true,
      steps: [
        ...redirects,
        ...[...locations, elsewhere.slice('http:'.length)].map(location => uri({ url: to(location) })),
        uri({ url: to('/next', 303), method: 'HEAD', follow_redirects: 'yes' }),
        uri({ url: to('/next'), follow_redirects: 'no', status_code: [302] }),
        uri({ url: to('/next', 300) }),
        uri({ url: to('/next', 307), body: { a: 1 }, body_format: 'json' }),
        uri({ url: at({ status: 302, body: '' }) }),
        uri({ url: to(at({ status: 404, body: '{}' })) }),
        uri({ url: at({ loop: 1 }) }),
        uri({ url: to(to('/last')), headers: { 'X-Key': 'k', 'X-Other': 1, Cookie: 'a=1' }, unredirected_headers: ['x-KEY', 'cookie'] }),
        uri({ url: to('/next'), headers: { Authorization: 'Bearer t', Cookie: 'a=1' } }),
        uri({ url: to(`${https}/next`), validate_certs: false, headers: { Authorization: 'Bearer t' } }),
      ],
    },
    {
      ...COMMON,
      name: 'cookies',
      steps: [
        uri({ url: to('/next', 302, 'Set-Cookie: a=1; Path=/', 'Set-Cookie: b=2; Path=/other', 'Set-Cookie: c="3"; Path=/') }),
        uri({ url: to(to('/last', 303, 'Set-Cookie: a=; Max-Age=0; Path=/', 'Set-Cookie: b=3; Path=/'), 302, 'Set-Cookie: a=1; Path=/') }),
        uri({ url: to(`${elsewhere}/next`, 302, 'Set-Cookie: a=1; Path=/') }),
        uri({ url: to('d', 302, 'Set-Cookie: a=1'), method: 'POST', body: 'x', follow_redirects: 'all' }),
        uri({ url: to('/next', 302, 'Set-Cookie: a=1; Path=/'), headers: { Cookie: 'own=1' } }),
        uri({
          url: at({
            header: ['z=1', 'a=b=c', 'flag', 'x=1; Domain=example.org', 'y=1; Expires=Thu, 01 Jan 1970 00:00:01 GMT', 'z=2'].map(
              text => `Set-Cookie: ${text}`,
            ),
          }),
        }),
      ],
    },
    {
      ...COMMON,
      name: 'authentication',
      steps: [
        ...[BASIC, DIGEST, `${DIGEST}, qop="auth"`, `${DIGEST}, qop="auth,auth-int", algorithm=SHA`].flatMap(challenge => [
          uri({ url: at({ challenge }), ...LOGIN }),
          uri({ url: to(at({ challenge }), 307), method: 'PUT', body: 'x', follow_redirects: 'all', ...LOGIN }),
        ]),
        uri(LOGIN),
        uri(
          { url: at({ challenge: 'Bearer realm="r"' }), ...LOGIN },
          { differs: 'msg status redirected elapsed date content_length www_authenticate'.split(' ') },
        ),
        uri({ ...LOGIN, force_basic_auth: true, headers: { Authorization: 'Bearer t' } }),
        uri({ url: at({ challenge: BASIC }), user: 'ann', password: 'wrong' }),
        uri({ url: at({ challenge: BASIC }) }),
        uri({ url: at({ challenge: BASIC }).replace('//', '//ann:p%22w%5C%20d@') }),
        uri({ url: to(at({ challenge: BASIC }).replace(http, elsewhere)), ...LOGIN }),
        uri({ url: to('/next'), ...LOGIN, force_basic_auth: true, unredirected_headers: ['Authorization'] }),
        uri({ url: at({ body: '{"a-Sesame": "Sesame", "b": ["open Sesame"]}' }), url_username: 'ann', url_password: 'Sesame' }),
        uri(
          { headers: { Authorization: 'Bearer t' } },
          netrc('# note\\nmachine a login b password c\\nmachine 127.0.0.1\\n login d\\n password "e f"\\n'),
        ),
        uri({}, netrc('machine a login b password c\\nmacdef m\\nmachine 127.0.0.1\\n\\ndefault login d password e\\n')),
        uri({ use_netrc: false }, netrc('default login d password e\\n')),
        uri({}, netrc('machine a login b password c\\n')),
        get({ url: at({ challenge: DIGEST }), username: 'ann', password: LOGIN.url_password }),
        get({ ...LOGIN, url: to('/next'), force: true, force_basic_auth: true, unredirected_headers: ['authorization'] }),
        get({ url: `${http}/`, force: true, use_netrc: false }, netrc('default login d password e\\n')),
      ],
    },
    {
      ...COMMON,
      name: 'requests and responses',
      isSlow: true,
      steps: [
        ...bodies.map(args => uri({ method: 'POST', ...args })),
        ...['delete', 'OPTIONS', 'PATCH'].map(method => uri({ method })),
        uri({ method: 'HEAD', return_content: true }),
        uri({ http_agent: 'own', force: true, headers: { 'X-Quotes': 'a "b" \\c', 'X-Flag': true, Host: 'other' } }),
        uri({ headers: { 'user-agent': 'own', 'Accept-Encoding': 'gzip' } }),
        uri({ url: at({ gzip: 1 }), return_content: true }),
        uri({ url: at({ gzip: 1, body: 'x', header: 'Content-Type: text/plain' }), decompress: false, dest: '/mnt/packed' }),
        ...['application/problem+json', 'TEXT/JavaScript; charset=utf-8', 'application/jsonl'].map(type =>
          uri({ url: at({ header: `Content-Type: ${type}` }) }),
        ),
        ...['ISO-8859-1', 'windows-1252', '"koi8-r"'].map(charset =>
          uri({ url: at({ body: '\xfc\x80', header: `Content-Type: text/plain; charset=${charset}` }), return_content: true }),
        ),
        ...[200, 404].map(status => uri({ url: at({ status, header: ['X-Twice: a', 'X-Twice: b', 'X-Latin: \xfc 100%'] }) })),
        uri({ url: at({ status: 500, body: 'no JSON' }), return_content: true }),
        uri({ url: at({ status: 201, header: 'Location: made' }), status_code: '200,201' }),
        uri({ url: 'http://127.0.0.1:1/', return_content: true }),
        uri({ url: 'http://127.0.0.1:1/', status_code: -1 }),
        uri({ url: at({ drop: 1 }) }),
        uri({ url: at({ hang: 1 }), timeout: 1 }),
        uri({ creates: '/etc' }),
        uri({ removes: '/mnt/none' }),
        uri({ removes: '/etc', creates: '/mnt/none' }),
      ],
    },
    {
      ...COMMON,
      name: 'proxies and TLS',
      isSlow: true,
      steps: [
        ...['http_proxy', 'HTTP_PROXY'].map(name => uri({ url: 'http://127.0.0.1:1/x' }, { env: { [name]: http } })),
        ...['*', 'a, 127.0.0.1', http.slice('http://'.length), '127.0.0.1:1'].map(NO_PROXY =>
          uri({}, { env: { http_proxy: http, NO_PROXY } }),
        ),
        uri({ use_proxy: false }, { env: { http_proxy: http } }),
        get({ url: `${http}/`, use_proxy: false }, { env: { http_proxy: http } }),
        uri({ url: `${https}/`, ca_path: tls.client_cert }),
        uri({ url: `${https}/`, validate_certs: false, ...tls }),
        get({ url: `${https}/`, validate_certs: false, force: true, ...tls }),
        { module: 'authorized_key', args: { user: 'root', key: secure('ssh-ed25519 AAAA a'), path: '/mnt/keys', validate_certs: false } },
        {
          module: 'apt_key',
          args: { url: secure(APT_KEYS), keyring: '/root/keys.gpg', validate_certs: false },
          check: true,
          before: 'touch /root/keys.gpg',
        },
      ],
    },
    {
      ...COMMON,
      name: 'curl only',
      isSlow: true,
      steps: [
        uri({ url: 'http://server/x', unix_socket: `${directory}/socket` }),
        uri({ headers: { 'X-Empty': '' } }),
        uri({ url: `${https}/`, validate_certs: false, ciphers: ['ECDHE-ECDSA-AES128-GCM-SHA256'] }),
        get({ url: `${https}/`, validate_certs: false, ciphers: ['ECDHE-ECDSA-AES128-GCM-SHA256'] }),
        uri({ url: `${https.replace('127.0.0.1', 'localhost')}/`, ca_path: tls.client_cert }, { differs: ['msg'] }),
        uri({ url: `${https}/` }, { differs: ['msg'] }),
      ],
    },
    {
      ...COMMON,
      name: 'downloads',
      isSlow: true,
      setup: 'mkdir /mnt/uri /mnt/get /mnt/tmp; echo text >/mnt/source',
      steps: [
        ...names.flatMap(name => [
          uri({ url: at({ body: name, header: `Content-Disposition: ${name}` }, '/u%20v'), dest: '/mnt/uri' }),
          get({ url: at({ body: name, header: `Content-Disposition: ${name}` }, '/u%20v'), dest: '/mnt/get/' }),
        ]),
        ...['/', '/a%20%C3%BC', '/b/'].flatMap(path => [
          uri({ url: to(path), dest: '/mnt/uri/' }),
          get({ url: to(path), dest: '/mnt/get' }),
        ]),
        get({ dest: '/mnt/get' }),
        get({ dest: '/mnt/get', mode: '0600' }),
        uri({
          url: at({ modified: '2020-01-01' }),
          dest: '/mnt/saved',
          mode: 'u=rw,go=',
          owner: 'daemon',
          group: 'daemon',
          unsafe_writes: true,
        }),
        uri({ url: at({ modified: '2020-01-01' }), dest: '/mnt/saved', status_code: [200, 304] }),
        uri({ url: at({ modified: '2020-01-01' }), dest: '/mnt/saved', force: true, attributes: '+d' }),
        uri({ dest: '/mnt/labeled', seuser: 'u', serole: 'r', setype: 't', selevel: 's0' }),
        get({ owner: 'daemon', group: 'daemon', mode: 'g+w', tmp_dest: '/mnt/tmp', timeout: 5 }),
        get({ seuser: 'u', serole: 'r', setype: 't', selevel: 's0' }),
        get({ url: at({ modified: '2020-01-01' }) }),
        get({ url: at({ modified: '2020-01-01' }) }, { check: true }),
        get({ url: `${http}/`, force: true, backup: true, http_agent: 'own', headers: { 'X-A': 'b' } }),
        get({ url: at({ gzip: 1, body: 'text' }), force: true }),
        get({ url: at({ gzip: 1, body: 'text' }), force: true, decompress: false }),
        get({ checksum: `sha256:${sha256('text').toUpperCase()}` }),
        get({ checksum: `sha256:${sha256('text')}`, mode: '0604' }),
        ...[sha256('text'), `0 other\r\n${sha256('text')}  ./name.txt\r\n`].map(body => get({ checksum: `sha256:${at({ body })}` })),
        get({ checksum: 'sha256:file:///root/sums' }, { before: `echo ${sha256('text')} '*name.txt' >/root/sums` }),
        get({ checksum: `sha256:${at({ status: 404 })}`, dest: '/mnt/new' }),
        get({ url: 'file:///mnt/source', dest: '/mnt/copied', attributes: '+d' }, { differs: ['status_code'] }),
        get({ url: at({ status: 404 }) }),
        get({ dest: '/mnt/new' }, { check: true, differs: ['src', 'checksum_src'] }),
        get({ url: at({ status: 204 }), dest: '/mnt/new' }),
        get({ url: 'http://127.0.0.1:1/', dest: '/mnt/new' }),
        ...['/mnt/none', '/mnt/source'].map(tmp_dest => get({ tmp_dest, dest: '/mnt/new' }, { differs: ['elapsed'] })),
        get({ dest: '/mnt/bound', force: true, unsafe_writes: true }, { before: 'touch /mnt/bound; mount --bind /mnt/source /mnt/bound' }),
      ],
    },
  ];
};
