import { join } from 'node:path';
import { basicAuth } from '../../../model/basic-auth.ts';
import type { NamedArguments } from '../../value/call.ts';
import { evaluationError } from '../../value/errors.ts';
import { str } from '../../value/repr.ts';
import type { Value } from '../../value/value.ts';
import type { EvaluationContext, Lookup } from '../evaluation.ts';
import type { WebRequest, WebResponse } from '../io.ts';
import { netrcLogin } from './netrc.ts';
import { LookupOptions } from './options.ts';
import { linesOf } from './text.ts';

const TIMEOUT_S = 10;
const MOST_REDIRECTS = 10;
const REDIRECTS: readonly number[] = [301, 302, 303, 307, 308];

/** The options that `ansible_lookup_url_NAME` and `ANSIBLE_LOOKUP_URL_NAME` set, with that NAME. */
const SETTINGS: readonly (readonly [option: string, name: string])[] = [
  ['http_agent', 'agent'],
  ['unredirected_headers', 'unredir_headers'],
  ...'force timeout force_basic_auth follow_redirects use_gssapi use_netrc unix_socket ca_path ciphers'
    .split(' ')
    .map(name => [name, name] as const),
];
const optionsOf = (named: NamedArguments, { scope, io }: EvaluationContext): LookupOptions =>
  new LookupOptions('url', named).with(
    SETTINGS.map(([option, name]) => [
      option,
      named.get(option) ?? scope.lookup(`ansible_lookup_url_${name}`) ?? (io.env(`ANSIBLE_LOOKUP_URL_${name.toUpperCase()}`) || null),
    ]),
  );

/** The Authorization header that is sent at once, or the one that answers a challenge. */
const credentialsOf = (target: URL, options: LookupOptions, { io }: EvaluationContext): { first?: string; challenged?: string } => {
  const given = options.text('username');
  const [user, password] = given ? [given, options.text('password') ?? ''] : [target.username, target.password].map(decodeURIComponent);
  if (user) return { [options.flag('force_basic_auth', false) ? 'first' : 'challenged']: basicAuth(user, password ?? '') };
  const file = io.env('NETRC') ?? join(io.env('HOME') ?? '', '.netrc');
  const login =
    options.flag('use_netrc', true) && io.kind(file, true) === 'file' && netrcLogin(io.readFile(file).toString(), target.hostname);
  return login ? { first: basicAuth(login.user, login.password) } : {};
};

const connectionOf = (options: LookupOptions): Omit<WebRequest, 'url' | 'headers'> => ({
  timeoutMs: (options.number('timeout') ?? TIMEOUT_S) * 1000,
  verify: options.flag('validate_certs', true),
  proxy: options.flag('use_proxy', true),
  caFile: options.text('ca_path'),
  socketPath: options.text('unix_socket'),
  ciphers: options.list('ciphers')?.map(str).join(':'),
});

/** The last response after redirects and authentication; or what is needed that only Ansible's lookup supports. */
const get = (term: string, options: LookupOptions, context: EvaluationContext): WebResponse | string => {
  if (options.flag('use_gssapi', false)) return 'use_gssapi';
  const start = URL.parse(term);
  if (!start) throw evaluationError(`unknown url type: '${term}'`);
  const { first, challenged } = credentialsOf(start, options, context);
  const follows = !['none', 'no'].includes(options.choice('follow_redirects', ['all', 'none', 'safe', 'urllib2', 'no', 'yes']) ?? 'all');
  const headers = new Map([
    ['user-agent', options.text('http_agent') ?? 'ansible-httpget'],
    ...(options.flag('force', false) ? [['cache-control', 'no-cache'] as const] : []),
    ...[...options.dict('headers')].map(([name, value]) => [name.toLowerCase(), str(value)] as const),
    ...(first === undefined ? [] : [['authorization', first] as const]),
  ]);
  let target = start;
  for (let redirects = 0; /^https?:$/.test(target.protocol); redirects++) {
    target.username = target.password = '';
    const { href } = target;
    const send = (more = {}): WebResponse =>
      context.io.fetch({ ...connectionOf(options), url: href, headers: { ...Object.fromEntries(headers), ...more } });
    let response = send();
    if (response.status === 401 && challenged !== undefined && target.host === start.host && response.challenge !== undefined) {
      if (!/(?:^|,)\s*basic\b/i.test(response.challenge)) return `${response.challenge.split(' ')[0]} authentication`;
      response = send({ authorization: challenged });
    }
    const next = follows && REDIRECTS.includes(response.status) && response.location !== undefined && URL.parse(response.location, href);
    if (!next || !/^https?:$/.test(next.protocol) || redirects === MOST_REDIRECTS) return response;
    for (const name of options.list('unredirected_headers') ?? []) headers.delete(str(name).toLowerCase());
    // Ansible sends them to any host.
    if (next.origin !== target.origin) for (const name of ['authorization', 'cookie']) headers.delete(name);
    target = next;
  }
  return `${target.protocol} URLs`;
};

/** The lines of each response, or with `split_lines=false` its whole text. */
export const url: Lookup = (terms, named, context) => {
  context.beforeExternalCall('the url lookup');
  const options = optionsOf(named, context);
  return terms.flatMap((term): readonly Value[] => {
    const response = get(str(term), options, context);
    if (typeof response === 'string') return context.services.ansibleLookup('url', response)([term], named, context);
    const { status, reason, body } = response;
    if (status < 200 || status > 299) throw evaluationError(`Received HTTP error for ${str(term)} : HTTP Error ${status}: ${reason}`);
    return options.flag('split_lines', true) ? linesOf(body) : [body];
  });
};
