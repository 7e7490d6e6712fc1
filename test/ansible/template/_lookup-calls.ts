/** Calls of each built-in lookup, as the Jinja source of their arguments. `ROOT` is a directory with `FILES`, and `WEB` and `TLS` are servers. */
const lines = (text: string): readonly string[] => text.trim().split(/\s*\n\s*/);

export const FILES: Readonly<Record<string, string>> = {
  'play/text': ' \n padded \n',
  'play/{a,b}.conf': '',
  'play/a.conf': '',
  'play/.hidden.conf': '',
  'play/sub/deep.conf': '',
  'play/page.j2': '[{{ 1 }}, <% 2 %>{# a #}<# b #>, {{ extra | default(0) }}]\n',
  'play/table.csv': 'a,1,x\n,,\n\nb c,2,y\n',
  'play/latin.csv': 'a\té\n',
  'play/ansible.ini': '[global]\nKey = 1\nkey2 = %(key)s0\n[other]\nKey = 2\nUp = %(Key)s\nlow = %(key)s\n',
  'play/bare.ini': '[global]\nbare\n',
  'play/java.properties': 'a.b=1\n',
  'role/files/own': 'of the role',
  'role/tasks/beside': 'beside the tasks',
  'role/tasks/sub/main.yml': '',
  bcrypt: 'secret salt=1234567890123456789012 ident=2a\n',
  stored: 'secret salt=abcdefgh\n',
  netrc: '# a comment\nmachine other login no password no\nmachine 127.0.0.1\n  login "n u" password np\n',
};
export const VARS = {
  playbook_dir: 'ROOT/play',
  ansible_search_path: ['ROOT/role/tasks/sub', 'ROOT/play'],
  role_path: 'ROOT/role',
  groups: { all: ['a', 'b', 'c'], web: ['b', 'a'] },
  n: 5,
  broken: '{{ nowhere }}',
};

const LISTS = lines(String.raw`
  [1, 2], ['a', 'b']
  [[1, [2, [3]]]], [4], [[5, [6]]]
  ['ab', 'cd']
  [1, 2]
  ' padded ', [1]
  {'k': 1, 'l': 2}, [1]
  [1, none, 'None', 2], [['null', 3], 4], 5
  [], [1]
  (1, 2), range(2) | list
  5
`);

export const CALLS: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries('items list flattened indexed_items nested cartesian together'.split(' ').map(name => [name, LISTS])),
  dict: ["{'a': 1}, {2: [3]}", '[1]', "'a'"],
  random_choice: ['[1]', "'a', 'a'"],
  subelements: lines(String.raw`
    [{'a': [1, 2], 'n': 1}], 'a'
    [{'a': {'b': [1]}}, {'n': 2}], 'a.b', {'skip_missing': 'yes'}
    [{'n': 2}], 'a', {'skip_missing': 'no'}
    [{'n': 2}], 'a', skip_missing=true
    [{'a': 1}], 'a'
    {'x': {'a': [1]}}, 'a'
    [1], 'a'
    [{}]
  `),
  sequence: lines(String.raw`
    '3', '2-6/2:n%02d'
    'start=010 end=12'
    'start=5 end=1 stride=-2'
    'count=3 stride=-1 start=0'
    'count=0'
    'count=2 format="a %s"'
    '', start=2, end=6.0, stride='2', format='%x'
    '', count=2, unknown=1
    'end=3 stray'
    'end=3 step=2'
    'start=3 end=1'
    'start=1'
    'end=2 count=2'
    'end=2 format=x'
    'end=1.5'
    'end=3 stride=0'
  `),
  vars: ["'n'", "'nowhere', default=1", "'broken', default='d'", "'nowhere', default=none", "'nowhere', errors='ignore'", '5'],
  inventory_hostnames: ["'web'", "'all:!b'", "'c', 'web[0]'", "'c:a', 'b'", "'nowhere'"],
  varnames: ["'^n$', '^bro'", '5'],
  env: ["'KPLAY_TEST', 'KPLAY_TEST ignored'", "'NOWHERE', default=[1]", "'NOWHERE', default=none", "'NOWHERE'"],
  file: lines(String.raw`
    'text'
    'text', lstrip=true, rstrip=false
    'text', lstrip='no', rstrip='no'
    'text', rstrip=none
    'own', 'beside'
    '/$KPLAY_ROOT/role/files/own'
    'nowhere'
    'nowhere', errors='ignore'
  `),
  unvault: ["'text'"],
  fileglob: ["'{a,b}.conf'", "'[!{]*.conf'", "'.*.conf'", "'**/deep.conf'", "'sub/**'", "'a.con?'", "'+(a).conf'", "'ROOT/play/a.*'"],
  first_found: lines(String.raw`
    ['nowhere', 'text']
    'nowhere,own;text'
    files=['nowhere', 'deep.conf'], paths=['sub']
    files='nowhere, deep.conf', paths='x:sub'
    {'files': ['ROOT/play/text'], 'paths': ['sub']}
    {'files': ['nowhere'], 'paths': ['sub']}, 'deep.conf'
    {'files': ['nowhere']}, skip=true
    {'files': ['nowhere'], 'skip': 'no'}
    'nowhere', skip='yes'
    'sub/'
    'nowhere', errors='ignore'
    {'files': 5}, errors='ignore'
    5
  `),
  template: lines(String.raw`
    'page.j2'
    'page.j2', variable_start_string='<%', variable_end_string='%>'
    'page.j2', comment_start_string='<#', comment_end_string='#>'
    'page.j2', template_vars={'extra': 7}, convert_data='no'
    'page.j2', jinja2_native=true
    'page.j2', template_vars=[1]
    'nowhere'
  `),
  pipe: ["'pwd'", String.raw`'printf "a \n\n"'`, "'exit 3'"],
  lines: ["'ls sub'", "'true'", String.raw`'printf "a\rb\r\n\nc\fd\n"'`, "'exit 3'"],
  csvfile: lines(String.raw`
    'a', file='table.csv', delimiter=',', col=2
    '2', file='table.csv', delimiter=',', keycol='1', col=-1
    '', file='table.csv', delimiter=','
    'b c file=table.csv delimiter=,', 'a'
    'z', file='table.csv', delimiter=',', default=[1, 2]
    'a', file='table.csv', delimiter=',', col=none
    'a', file='latin.csv', encoding='latin-1'
    'a colum=2'
  `),
  ini: lines(String.raw`
    'key', 'key2'
    'key2', interpolation='no'
    'Up', section='other', case_sensitive=true
    'key section=other case_sensitive=False'
    'key.*', re='yes'
    'nowhere', default=[1, 2]
    'bare', file='bare.ini', allow_no_value=true
    'bare', file='bare.ini', allow_none=true
    'a.b', type='properties', file='java.properties', encoding='latin-1'
    'key', section='nowhere'
    'key', type='json', errors='ignore'
    'section=other'
  `),
  password: lines(String.raw`
    '/dev/null', seed='s'
    '/dev/null', seed=5, length='8'
    '/dev/null', seed='s', chars='digits, é😀'
    '/dev/null', seed='s', chars=['printable', 'letters']
    '/dev/null seed=s chars=digits,,x length=30', length=2
    '/dev/null seed="a b"'
    '/dev/null size=2'
    '/dev/null seed=s stray'
    'ROOT/stored', encrypt='md5_crypt'
    'ROOT/bcrypt', encrypt='bcrypt', ident='2b'
  `),
  url: lines(String.raw`
    'WEB/lines'
    'WEB/lines', split_lines='no'
    'WEB/zipped'
    'WEB/echo', headers={'X-A': 'b'}, http_agent='mine', force=true
    'WEB/echo', use_netrc=false, use_proxy=false, timeout=5
    'WEB/echo', username='u', password='p'
    'WEB/echo', username='u', password='p', force_basic_auth='yes'
    'WEB/basic', username='u', password='p'
    'WEB/basic' | replace('//', '//u%40x:p@')
    'WEB/basic', use_netrc=false
    'WEB/digest', username='u', password='p'
    'WEB/moved', headers={'X-A': 'b'}, follow_redirects='safe'
    'WEB/moved', headers={'X-A': 'b'}, unredirected_headers=['x-A']
    'WEB/moved', follow_redirects='sometimes'
    'WEB/moved', follow_redirects='none', errors='ignore'
    'WEB/nowhere'
    'WEB/silent', timeout=0.05, errors='ignore'
    'WEB/echo', use_gssapi=true, errors='ignore'
    'http://127.0.0.1:1/lines', unix_socket='ROOT/socket'
    'file://ROOT/role/files/own'
    'TLS/lines', errors='ignore'
    'TLS/lines', validate_certs=false
    'TLS/cipher', ca_path='ROOT/cert.pem', ciphers=['ECDHE-ECDSA-CHACHA20-POLY1305']
  `),
};

export const SERVER = `
const files = require('node:fs');
const root = process.argv[1];
const answer = (request, response) => {
  const { authorization = '', 'user-agent': agent, 'x-a': own, 'cache-control': cache } = request.headers;
  const challenge = (scheme, header) =>
    authorization.startsWith(scheme)
      ? response.end(scheme === 'Basic' ? authorization : scheme)
      : response.writeHead(401, { 'www-authenticate': header }).end();
  switch (request.url) {
    case '/lines': return response.end('one\\ntwo\\r\\n\\nthree\\ffour');
    case '/zipped': return response.setHeader('content-encoding', 'gzip').end(require('node:zlib').gzipSync('unzipped'));
    case '/echo': return response.end([authorization, agent, own, cache].join('|'));
    case '/basic': return authorization.includes('biB1') ? response.writeHead(403).end() : challenge('Basic', 'Basic realm="r"');
    case '/digest': return challenge('Digest', 'Digest realm="r", nonce="n", qop="auth"');
    case '/moved': return response.writeHead(302, { location: '/echo' }).end();
    case '/cipher': return response.end(request.socket.getCipher().name);
    case '/silent': return;
    default: return response.writeHead(404).end();
  }
};
const tls = { key: files.readFileSync(root + '/key.pem'), cert: files.readFileSync(root + '/cert.pem'), maxVersion: 'TLSv1.2' };
const listen = (server, ...where) => new Promise(resolve => server.listen(...where, () => resolve(server.address().port)));
Promise.all([
  listen(require('node:http').createServer(answer), 0, '127.0.0.1'),
  listen(require('node:https').createServer(tls, answer), 0, '127.0.0.1'),
  listen(require('node:http').createServer(answer), root + '/socket'),
]).then(ports => console.log(ports.join(' ')));
`;
