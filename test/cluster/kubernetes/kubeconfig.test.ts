import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { Kubernetes, NODES } from '../../../src/cluster/kubernetes/client.ts';
import { readKubeconfig } from '../../../src/cluster/kubernetes/kubeconfig.ts';
import { apiServer, configOf, writeConfig } from './_server.ts';
import { clockOf, lineHere } from './_task.ts';

const dir = mkdtempSync(join(tmpdir(), 'kplay-kubeconfig-'));
const base64 = (text: string): string => Buffer.from(text).toString('base64');
const node = { resource: NODES, name: 'n' };
const NODE = 'GET /api/v1/nodes/n';

describe('who asks', () => {
  writeFileSync(join(dir, 'token'), ' from-file\n');
  writeFileSync(join(dir, 'empty'), '\n');
  const nothing = { token: null, tokenFile: '', username: '', password: null, 'client-certificate-data': '', 'client-key-data': '' };
  test.for([
    ['nobody', {}, {}],
    ['nobody, though everything is there', { ...nothing, exec: null, 'auth-provider': null, as: '', 'as-groups': null }, {}],
    ['a token', { token: 'abc' }, { authorization: 'Bearer abc' }],
    ['the token of a file before another one', { token: 'abc', tokenFile: 'token' }, { authorization: 'Bearer from-file' }],
    ['the other one where the file has none', { token: 'abc', tokenFile: 'empty' }, { authorization: 'Bearer abc' }],
    ['the other one where there is no file', { token: 'abc', tokenFile: join(dir, 'none') }, { authorization: 'Bearer abc' }],
    ['a password', { username: 'me', password: 'x:ü' }, { authorization: `Basic ${base64('me:x:ü')}` }],
    ['a name without a password', { username: 'me' }, { authorization: `Basic ${base64('me:')}` }],
    ['somebody else', { token: 'abc', as: 'jane' }, { authorization: 'Bearer abc', 'impersonate-user': 'jane' }],
    [
      'somebody else with all that there is to say',
      {
        as: 'jane',
        'as-uid': '7',
        'as-groups': ['a', 'b'],
        'as-user-extra': { 'example.com/Scope%': ['x', 'y'], reason: ['z'], none: [] },
      },
      {
        'impersonate-user': 'jane',
        'impersonate-uid': '7',
        'impersonate-group': 'a, b',
        'impersonate-extra-example.com%2fscope%25': 'x, y',
        'impersonate-extra-reason': 'z',
      },
    ],
  ] as const)('%s', async ([, user, expected]) => {
    await using server = await apiServer({ [NODE]: [{}] });
    using api = await Kubernetes.connect(lineHere(), { kubeconfig: server.kubeconfig(dir, user) });
    await api.get(node);
    const [{ headers } = { headers: {} }] = server.asked;
    expect(Object.fromEntries(Object.entries(headers).filter(([name]) => /^(authorization|impersonate-)/.test(name)))).toEqual(expected);
  });

  test('a token that was renewed since, and the last one while its file is away', async () => {
    await using server = await apiServer({ [NODE]: [{}] });
    const clock = clockOf();
    const file = join(dir, 'renewed');
    writeFileSync(file, 'first');
    using api = await Kubernetes.connect(lineHere({ clock }), { kubeconfig: server.kubeconfig(dir, { tokenFile: file }) });
    for (const token of ['first', 'second', '']) {
      writeFileSync(file, token);
      await api.get(node);
      await clock.wait(60_000);
      await api.get(node);
    }
    const sent = ['first', 'first', 'first', 'second', 'second', 'second'].map(token => `Bearer ${token}`);
    expect(server.asked.map(({ headers }) => headers.authorization)).toEqual(sent);
  });
});

describe('whom', () => {
  const at = async (server: string, more: object = {}): Promise<unknown> => {
    const { origin, prefix } = await readKubeconfig(lineHere(), writeConfig(dir, configOf({ server, ...more }, {})), undefined);
    return [origin.host, origin.port, prefix, origin.tls];
  };
  test.for([
    ['https://api', ['api', 443, '', {}]],
    ['https://api:6443/', ['api', 6443, '', {}]],
    ['https://[fd00::1]:6443', ['fd00::1', 6443, '', {}]],
    ['https://[::1]/k8s/clusters/c-1/', ['::1', 443, '/k8s/clusters/c-1', {}]],
  ] as const)('%s', async ([server, expected]) => {
    expect(await at(server)).toEqual(expected);
    const nothing = { 'certificate-authority': '', 'certificate-authority-data': null, 'tls-server-name': '', 'proxy-url': '' };
    expect(await at(server, { ...nothing, 'insecure-skip-tls-verify': null, 'disable-compression': true })).toEqual(expected);
  });
  test('by another name, and unproven', async () => {
    expect(await at('https://10.0.0.1', { 'tls-server-name': 'api' })).toEqual(['10.0.0.1', 443, '', { servername: 'api' }]);
    expect(await at('https://api', { 'insecure-skip-tls-verify': true })).toEqual(['api', 443, '', { rejectUnauthorized: false }]);
  });
});

describe('refused, by the name of the field', () => {
  const reading = (config: unknown): Promise<unknown> => readKubeconfig(lineHere(), writeConfig(dir, config), undefined);
  const certificate = base64('-----BEGIN CERTIFICATE-----');
  test.for([
    [{ exec: { command: 'login' } }, /user 'u'.*'exec'/],
    [{ exec: {} }, /'exec'/],
    [{ token: 's3cret', 'auth-provider': { name: 'oidc' } }, /'auth-provider'/],
    [{ token: 's3cret', username: 'me' }, /'username'/],
    [{ tokenFile: 'token', username: 's3cret' }, /'username'/],
    [{ password: 's3cret' }, /'password' is set without 'username'/],
    [{ token: ' ' }, /'token' contains no valid token/],
    [{ token: 's3\ncret' }, /'token' contains no valid token/],
    [{ tokenFile: 'empty' }, /'tokenFile' contains no valid token/],
    [{ token: 's3cret', 'as-groups': ['system:masters'] }, /'as-groups'.* need 'as'/],
    [{ 'as-user-extra': { a: ['s3cret'] } }, /'as-user-extra' need 'as'/],
    [{ as: 's3\ncret' }, /'as' contains characters/],
    [{ as: 'me', 'as-groups': ['s3\r\ncret'] }, /'as-groups' contains characters/],
    [{ 'client-certificate-data': certificate }, /is set without 'client-key'/],
    [{ 'client-certificate': 'a', 'client-certificate-data': certificate }, /'client-certificate' and 'client-certificate-data' are both/],
    [{ 'client-certificate-data': 's3cret!' }, /'client-certificate-data' is not base64/],
    [{ 'client-certificate-data': certificate, 'client-key-data': base64('s3cret') }, /'client-certificate' and 'client-key' do not match/],
    [{ token: 123 }, /users\.u\.token/],
    [{ as: ['s3cret'] }, /users\.u\.as/],
  ] as const)('%j', async ([user, message]) => {
    const error = await reading(configOf({ server: 'https://api' }, user)).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ code: 'E_STATE', message: expect.stringMatching(message) });
    expect(JSON.stringify([error, String(error)])).not.toMatch(/s3c?/);
  });

  const server = 'https://api';
  test.for([
    [{}, /cluster 'c'.*'server'/],
    [{ server: 'api:6443' }, /'server' is not an https URL/],
    [{ server: 'http://api' }, /'server' is not an https URL/],
    [{ server: 'https://me:s3cret@api' }, /'server' contains credentials/],
    [{ server: 'https://010.0.0.1' }, /'server' is not a URL in canonical form/],
    [{ server, 'proxy-url': 'socks5://me:s3cret@proxy' }, /'proxy-url' is not supported/],
    [{ server, 'certificate-authority': 'a', 'certificate-authority-data': certificate }, /'certificate-authority-data' are both given/],
    [{ server, 'certificate-authority-data': 'YQ' }, /'certificate-authority-data' is not base64/],
    [{ server, 'certificate-authority-data': base64('s3cret') }, /'certificate-authority' contains no certificate/],
    [{ server, 'certificate-authority-data': certificate, 'insecure-skip-tls-verify': true }, /'insecure-skip-tls-verify'/],
    [{ server, 'insecure-skip-tls-verify': 'yes' }, /clusters\.c\.insecure-skip-tls-verify/],
  ] as const)('%j', async ([cluster, message]) => {
    const error = await reading(configOf(cluster, {})).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ code: 'E_STATE', message: expect.stringMatching(message) });
    expect(String(error)).not.toContain('s3cret');
  });

  const whole = configOf({ server }, { token: 'abc' });
  const twice = [
    { name: 'u', user: { token: 's3cret' } },
    { name: 'u', user: {} },
  ];
  test.for([
    ['another context', { ...whole, 'current-context': 'two' }, /no context 'two'/],
    ['no context', { ...whole, 'current-context': '' }, /no 'current-context'/],
    ['no cluster', { ...whole, clusters: null }, /context 'one': cluster 'c' does not exist/],
    ['no user', { ...whole, users: [] }, /context 'one': user 'u' does not exist/],
    ['a context without a user', { ...whole, contexts: [{ name: 'one', context: { cluster: 'c' } }] }, /names no user/],
    ['an empty context', { ...whole, contexts: [{ name: 'one' }] }, /names no cluster/],
    ['two of a name', { ...whole, users: twice }, /users \(duplicate name\)/],
    ['another kind of file', { ...whole, kind: 'Secret' }, /not a kubeconfig: invalid kind/],
    ['a version of later', { ...whole, apiVersion: 'v2' }, /invalid apiVersion/],
  ] as const)('%s', async ([, config, message]) => {
    await expect(reading(config)).rejects.toMatchObject({ code: 'E_STATE', message: expect.stringMatching(message) });
  });

  test('but not what is of no concern', async () => {
    const others = {
      apiVersion: 'v1',
      kind: 'Config',
      preferences: {},
      extensions: null,
      users: [{ name: 'x', user: { exec: {} } }, { name: 'u' }],
    };
    await reading({ ...whole, ...others });
    await reading(`${JSON.stringify(whole)}\n---\nanother: document\n`);
  });
});
