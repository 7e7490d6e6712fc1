import type { KeyObject } from 'node:crypto';
import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Mode } from '../../model/module.ts';
import { content, secret } from '../../hosts/probes/content.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { argsOf, choice, optional, path, str } from '../arguments/args.ts';
import { accountProbes, type AccountIds } from '../files/attributes.ts';
import { defineModule } from '../arguments/define.ts';
import { fileMode, fileSteps, type FilePlan, planFile } from './files.ts';
import { KEY_TYPES, makeKey, privatePem, publicPem, readKey, typeOf } from './keys.ts';

const args = argsOf(() => ({
  path: path.describe('Path of the private key (PKCS #8, PEM). An existing key is never replaced.'),
  public_path: path.describe('Path of the public key (PEM).'),
  key_type: choice(...KEY_TYPES)
    .default('ECDSA-P256')
    .describe('The type of a new key.'),
  owner: optional(str).describe('User name or number that owns both files. Unset leaves the owner alone.'),
  group: optional(str).describe('Group name or number of both files. Unset leaves the group alone.'),
  mode: fileMode.default('0600').describe('Permissions of the private key.'),
  public_mode: fileMode.default('0644').describe('Permissions of the public key.'),
}));
type Args = z.output<typeof args>;
interface Seen extends AccountIds {
  readonly at: Stat;
  readonly publicAt: Stat;
  readonly pem: Buffer | undefined;
  readonly published: Buffer | undefined;
}

interface Plan {
  readonly files: { readonly secret: FilePlan; readonly public: FilePlan };
  /** Unset if a new key must be generated. */
  readonly key: KeyObject | undefined;
  /** Whether the public key does not belong to the private key. */
  readonly publish: boolean;
  readonly changes: Changes;
}

/** E_STATE if a key would be replaced: everything that was signed with the old one would become invalid. */
const plan = (params: Args, { at, publicAt, pem, published, ...ids }: Seen, mode: Mode): Plan => {
  const key = readKey(pem, at.path);
  if (key === undefined && (pem ?? published) !== undefined)
    throw new KplayError(
      'E_STATE',
      pem ? `${at.path} contains no private key` : `${publicAt.path} exists, but its private key ${at.path} does not`,
      {
        hint: 'a key that may be in use is never replaced: restore it, or move both files away',
      },
    );
  const publish = key === undefined || !published?.equals(publicPem(key));
  const { owner, group } = params;
  const files = {
    secret: planFile(at, pem, { owner, group, mode: params.mode }, ids, key === undefined, mode),
    public: planFile(publicAt, published, { owner, group, mode: params.public_mode }, ids, publish, mode),
  };
  const made: Change = { path: files.secret.path, key: 'key', before: null, after: `${params.key_type} (new)` };
  const fits: Change = {
    path: files.public.path,
    key: 'public_key',
    before: published ? 'of another key' : null,
    after: `of ${files.secret.path}`,
  };
  const changes = [...(key ? [] : [made]), ...files.secret.changes, ...(publish ? [fits] : []), ...files.public.changes];
  return { files, key, publish, changes };
};

/** A key pair for signatures without a certificate, such as those of service account tokens. */
export const keyPair = defineModule<Seen, Plan>()({
  name: 'key_pair',
  summary: 'Generate a private key and its public key if they do not exist.',
  args,
  reach: 'host',
  observe: params => ({
    at: { kind: stat, subject: params.path },
    publicAt: { kind: stat, subject: params.public_path },
    pem: { kind: secret, subject: params.path },
    published: { kind: content, subject: params.public_path },
    ...accountProbes(params),
  }),
  analyze: plan,
  act(params, _seen, { files, key: old, publish }) {
    const key = old ?? makeKey(params.key_type);
    return [
      ...fileSteps(files.secret, old ? undefined : privatePem(key)),
      ...fileSteps(files.public, publish ? publicPem(key) : undefined),
    ];
  },
  result: ({ key_type }, _seen, { files, key }) => ({
    path: files.secret.path,
    public_path: files.public.path,
    key_type: key ? typeOf(key) : key_type,
  }),
});
