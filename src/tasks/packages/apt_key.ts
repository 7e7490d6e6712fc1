import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change, Fields, Output, Step } from '../../model/module.ts';
import { aptKeys, keyIdsIn, listKeysScript } from '../../hosts/probes/packages/apt-keys.ts';
import { content } from '../../hosts/probes/content.ts';
import { shellPath } from '../../hosts/shell/path.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, choice, nonEmpty, optional, path, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { httpProbe } from '../network/http-probe.ts';
import type { HttpResponse } from '../network/http-response.ts';
import { httpScript, plainGet } from '../network/http.ts';
import { keyIdOf } from './openpgp.ts';

const SOURCES = ['data', 'file', 'keyserver', 'url'] as const;

const args = argsOf(() => ({
  id: nonEmpty(str).describe('ID or fingerprint of the key. Unset: the first key in `data`, `file` or `url`.'),
  data: optional(str).describe('Content of the key.'),
  file: optional(path).describe('Path of a key file on the host.'),
  url: optional(str).describe('URL that the host downloads the key from.'),
  keyserver: optional(str).describe('Keyserver that the host fetches `id` from.'),
  keyring: nonEmpty(path).describe('Keyring to use, in /etc/apt/trusted.gpg.d; unset: /etc/apt/trusted.gpg.'),
  state: choice('present', 'absent').default('present').describe('Whether apt should trust the key.'),
  validate_certs: bool.default(true).describe("Verify the server's TLS certificate."),
})).refine(params => SOURCES.filter(name => params[name] !== undefined).length < 2, {
  error: `parameters are mutually exclusive: ${SOURCES.join('|')}`,
});
type Args = z.output<typeof args>;

interface Seen {
  readonly keys: readonly string[];
  /** What has the key, where its id is not given. */
  readonly file: Buffer | undefined;
  readonly fetched: HttpResponse | undefined;
}
interface Plan {
  readonly id: string;
  readonly data: Buffer | undefined;
  readonly changes: readonly Change[];
}

const requestFor = ({ url = '', validate_certs }: Args) => plainGet(url, validate_certs);

/** The key, and its id where none is given. */
const sourceOf = (params: Args, { file, fetched }: Seen): { readonly id: string; readonly data: Buffer | undefined } => {
  const { id, url = '' } = params;
  if (fetched !== undefined && fetched.status !== 200)
    throw new KplayError(
      'E_STATE',
      `Failed to download key at ${url}: ${fetched.status === -1 ? fetched.message : `HTTP Error ${fetched.status}: ${fetched.reason}`}`,
    );
  const data = fetched?.saved ?? (params.data === undefined ? undefined : Buffer.from(params.data));
  if (id !== undefined && id !== '') return { id, data };
  if (params.keyserver !== undefined) throw new KplayError('E_ARGS', 'Missing key_id, required with keyserver.');
  const found = keyIdOf(data ?? file ?? Buffer.alloc(0));
  if (found === undefined && (data ?? params.file) !== undefined)
    throw new KplayError('E_STATE', `Unable to extract key from '${params.file ?? 'inline data'}'`, {
      hint: 'the key must be an OpenPGP public key, as written by `gpg --export`',
    });
  return { id: found ?? '', data };
};

/** Ansible compares long ids, or short ones where only such a one is given. */
const idsOf = (id: string): { readonly key: string; readonly short: string; readonly wanted: string } => {
  const key = id.toUpperCase().replace(/^0X/, '');
  if (!/^[0-9A-F]+$/.test(key) || (key.length !== 8 && key.length < 16))
    throw new KplayError('E_ARGS', 'Invalid key_id', {
      fields: { id },
      hint: 'a key ID has 8, 16 or more hexadecimal digits, without spaces',
    });
  return { key, short: key.slice(-8), wanted: key.slice(-16) };
};
const comparable = (keys: readonly string[], id: string): readonly string[] =>
  idsOf(id).key.length === 8 ? keys.map(key => key.slice(-8)) : keys;

/** ansible.builtin.apt_key: a key that apt trusts for every repository. */
export const aptKey = defineModule<Seen, Plan>()({
  name: 'apt_key',
  summary: 'Manage keys that apt trusts, on systems that have apt-key.',
  args,
  reach: 'host',
  observe: params => ({
    keys: { kind: aptKeys, subject: params.keyring ?? '' },
    file: params.id === undefined && params.file !== undefined ? { kind: content, subject: params.file } : undefined,
    fetched:
      params.id === undefined && params.url !== undefined ? { kind: httpProbe, subject: JSON.stringify(requestFor(params)) } : undefined,
  }),

  analyze(params, seen) {
    const source = sourceOf(params, seen);
    const before = comparable(seen.keys, source.id).includes(idsOf(source.id).wanted) ? 'present' : 'absent';
    return { ...source, changes: before === params.state ? [] : [{ key: idsOf(source.id).key, before, after: params.state }] };
  },

  act(params, _seen, { id, data }) {
    const { short, key } = idsOf(id);
    const step = params.state === 'absent' ? { script: aptKeyScript(params, sh`del ${short}`) } : adding(params, key, data);
    return [
      { ...step, explain: failure(params, key) },
      { script: `${listKeysScript(params.keyring ?? '')}\n:`, writes: [] },
    ];
  },

  result({ state }, { keys }, { id }, outputs): Fields {
    const { key, short, wanted } = idsOf(id);
    const about = { id, key_id: key, short_id: short, fp: wanted, before: comparable(keys, id) };
    const listed = outputs?.at(-1);
    if (listed === undefined) return about;
    const after = comparable(keyIdsIn(listed.stdout.toString()), id);
    if (after.includes(wanted) === (state === 'present')) return { ...about, after };
    const what = state === 'present' ? 'failed to add the key' : 'the key was not removed';
    const msg = `apt-key did not return an error, but ${what} (check that the id is correct and *not* a subkey)`;
    return { ...about, after, failed: true, msg };
  },
});

const aptKeyScript = ({ keyring }: Args, command: string): string =>
  `APT_KEY_DONT_WARN_ON_DANGEROUS_USAGE=1 LC_ALL=C apt-key ${keyring === undefined ? '' : sh`--keyring ${shellPath(keyring)} `}${command}`;

const adding = (params: Args, key: string, data: Buffer | undefined): Step => {
  const { file, keyserver, url } = params;
  if (data !== undefined) return { script: aptKeyScript(params, 'add -'), stdin: data };
  if (file !== undefined) return { script: aptKeyScript(params, sh`add ${shellPath(file)}`) };
  if (url !== undefined) return { script: httpScript(requestFor(params), addFetched(params)) };
  if (keyserver === undefined)
    throw new KplayError('E_ARGS', `There is no key to add: ${key}`, {
      hint: `specify the key's source with one of ${SOURCES.join(', ')}`,
    });
  return {
    script: sh`proxy=${raw('${HTTPS_PROXY:-${https_proxy:-${HTTP_PROXY:-$http_proxy}}}')}
for try in 1 2 3 4 5; do
${raw(aptKeyScript(params, sh`adv --no-tty --keyserver ${keyserver} ${raw('${proxy:+--keyserver-options "http-proxy=$proxy"}')} --recv ${key}`))} && exit
done
exit 1`,
  };
};
const addFetched = (
  params: Args,
): string => sh`[ "$status" = 200 ] || { echo "Failed to download key at "${params.url ?? ''}": HTTP status $status" >&2; exit 1; }
${raw(aptKeyScript(params, 'add "$d/b"'))}`;

const failure =
  ({ state, keyserver, file }: Args, key: string) =>
  ({ stdout, stderr }: Output): KplayError => {
    const said = `${stdout.toString()}${stderr.toString()}`.trim();
    const [fetching] = /^Failed to download key.*/m.exec(stderr.toString()) ?? [];
    const adding =
      keyserver === undefined
        ? `Unable to add a key from ${file === undefined ? 'binary data' : `file ${file}`}`
        : `Error fetching key ${key} from keyserver: ${keyserver}`;
    return new KplayError('E_ACT', fetching ?? (state === 'absent' ? `Unable to remove a key with id ${key}` : adding), { detail: said });
  };
