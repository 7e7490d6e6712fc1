import type { KeyObject, X509Certificate } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Controller, Fields, Mode, Plain } from '../../model/module.ts';
import { content, secret } from '../../hosts/probes/content.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, choice, int, list, listOf, optional, path, str } from '../arguments/args.ts';
import { accountProbes, type AccountIds } from '../files/attributes.ts';
import { definePrepared } from '../arguments/define.ts';
import { readSource } from '../files/content-source.ts';
import { fileMode, fileSteps, type FilePlan, planFile } from './files.ts';
import { issue, type Issuer } from './issue.ts';
import { KEY_TYPES, makeKey, privatePem, readKey, typeOf } from './keys.ts';
import { canonical, canonicalSet } from './names.ts';
import { DAY_MS, daysLeft, describeCertificate, issuerOf, nameText, readCertificate, subjectOf, expiryText } from './read.ts';

const args = argsOf(() => ({
  path: path.describe('Path of the certificate on the host.'),
  key_path: path.describe('Path of its private key on the host.'),
  common_name: str.describe('The common name (CN) of the subject.'),
  organization: list.default([]).describe('The organizations (O) of the subject, which Kubernetes uses as groups.'),
  subject_alt_names: list
    .default([])
    .describe('The subject alternative names (SANs), such as `DNS:kubernetes.default` or `IP:10.96.0.1`. The prefix is optional.'),
  usages: listOf(choice('serverAuth', 'clientAuth')).default([]).describe('The extended key usages. Empty allows any usage.'),
  days: int.default(365).describe('The validity of a new certificate, in days.'),
  renew_days: int.default(30).describe('Renew the certificate when it expires in fewer than this many days.'),
  ca: bool
    .default(false)
    .describe('Create a self-signed CA. Use `delegate_to: localhost`, because certificates are signed on the controller.'),
  ca_cert: optional(str).describe('Path of the signing CA certificate on the controller.'),
  ca_key: optional(str).describe('Path of the signing CA key on the controller. The key never leaves the controller.'),
  key_type: choice(...KEY_TYPES)
    .default('ECDSA-P256')
    .describe('The type of the private key. A key of another type is replaced, unless it belongs to a CA.'),
  foreign: choice('replace', 'refuse')
    .default('replace')
    .describe('What to do with a certificate that another CA signed. `refuse` protects a cluster from a controller that has lost its CA.'),
  rekey: bool.default(false).describe('Generate a new key with each new certificate.'),
  owner: optional(str).describe('User name or number that owns both files. Unset leaves the owner alone.'),
  group: optional(str).describe('Group name or number of both files. Unset leaves the group alone.'),
  mode: fileMode.default('0644').describe('Permissions of the certificate.'),
  key_mode: fileMode.default('0600').describe('Permissions of the key.'),
})).superRefine(({ ca, ca_cert, ca_key, rekey, days, renew_days, common_name, subject_alt_names }, context) => {
  if (!ca && (ca_cert === undefined || ca_key === undefined))
    context.addIssue('ca_cert and ca_key are required, unless this is a CA (ca: true)');
  if (ca && (ca_cert ?? ca_key) !== undefined) context.addIssue('a CA signs itself: ca_cert and ca_key cannot be used with ca: true');
  if (ca && rekey) context.addIssue("a CA's key cannot be replaced in place: rekey cannot be used with ca: true");
  if (days <= 0 || renew_days < 0 || renew_days >= days) context.addIssue('renew_days must be less than days, and neither negative');
  if (common_name === '') context.addIssue('common_name must not be empty');
  for (const name of subject_alt_names)
    if (canonical(name) === undefined) context.addIssue(`subject_alt_names: '${name}' is neither a DNS name nor an IP address`);
});
type Args = z.output<typeof args>;

interface Ready {
  readonly params: Args;
  /** Unset for a CA itself, and in check mode if an earlier task would have created the CA. */
  readonly authority: Required<Issuer> | undefined;
  readonly now: Date;
}
interface Seen extends AccountIds {
  readonly at: Stat;
  readonly keyAt: Stat;
  readonly pem: Buffer | undefined;
  readonly keyPem: Buffer | undefined;
}

/** New certificates are backdated, for hosts whose clock is behind the controller's. */
const BACKDATE_MS = 3_600_000;

/** Reads the CA's certificate and key on the controller. E_FILE or E_ARGS if they are missing or invalid. */
const readAuthority = async (certPath: string, keyPath: string, controller: Controller, now: Date): Promise<Required<Issuer>> => {
  const certificate = readCertificate((await readSource(certPath, controller)).text);
  if (certificate === undefined) throw new KplayError('E_FILE', `${certPath} contains no certificate`);
  const key = readKey((await readSource(keyPath, controller)).text, keyPath);
  if (key === undefined) throw new KplayError('E_FILE', `${keyPath} contains no private key`);
  if (!certificate.ca) throw new KplayError('E_ARGS', `${certPath} is the certificate of ${subjectOf(certificate)}, which is not a CA`);
  if (!certificate.checkPrivateKey(key)) throw new KplayError('E_ARGS', `${keyPath} is not the key of ${certPath}`);
  if (certificate.validToDate < now)
    throw new KplayError('E_ARGS', `the CA ${certPath} expired at ${certificate.validToDate.toISOString()}`, {
      hint: 'renew the CA first',
    });
  return { certificate, key };
};

const prepare = async (params: Args, controller: Controller): Promise<Ready> => {
  const now = new Date();
  const find = (name: string | undefined): string | undefined => {
    try {
      return name === undefined ? undefined : controller.find(name, 'files');
    } catch (error) {
      if (controller.check && error instanceof KplayError && error.code === 'E_FILE') return undefined;
      throw error;
    }
  };
  const [certPath, keyPath] = [find(params.ca_cert), find(params.ca_key)];
  const there = certPath !== undefined && keyPath !== undefined;
  return { params, now, authority: there ? await readAuthority(certPath, keyPath, controller, now) : undefined };
};

const wanted = ({ params, authority }: Ready): Fields => {
  const { common_name, organization, subject_alt_names, usages, ca, ca_cert, days } = params;
  const subject = nameText({ CN: common_name, O: organization });
  const signer = authority ? subjectOf(authority.certificate) : `the subject of ${ca_cert}`;
  return {
    subject,
    issuer: ca ? subject : signer,
    ca,
    subject_alt_names: canonicalSet(subject_alt_names),
    usages: [...new Set(usages)].toSorted(),
    days,
  };
};

const change = (key: string, before: Plain, after: Plain): Change => ({ key, before, after });

const expiry = ({ params, now }: Ready, certificate: X509Certificate): Changes => {
  const left = daysLeft(certificate, now);
  return left < params.renew_days ? [change('expires', expiryText(left), expiryText(params.days))] : [];
};

/** All reasons to issue a new certificate, by the name of the change. */
const differences = (ready: Ready, certificate: X509Certificate | undefined, key: KeyObject | undefined): Changes => {
  const { params, authority, now } = ready;
  const want = Object.entries(wanted(ready));
  if (certificate === undefined)
    return [...want.map(([name, after]) => change(name, null, after)), change('expires', null, expiryText(params.days))];
  const found = describeCertificate(certificate);
  const said = want.flatMap(([name, after]) => (isDeepStrictEqual(found[name], after) ? [] : [change(name, found[name] ?? null, after)]));
  const fits = key !== undefined && certificate.checkPrivateKey(key);
  const signer = authority?.certificate;
  const signed = signer === undefined || (certificate.checkIssued(signer) && certificate.verify(signer.publicKey));
  if (!signed && params.foreign === 'refuse')
    throw new KplayError('E_STATE', `${params.path} was not signed by the CA ${params.ca_cert} (its issuer is ${issuerOf(certificate)})`, {
      hint: 'restore the CA that signed it, or set foreign: replace to reissue it',
    });
  return [
    ...said,
    ...expiry(ready, certificate),
    ...(certificate.validFromDate > now ? [change('valid_from', certificate.validFromDate.toISOString(), 'now')] : []),
    ...(fits ? [] : [change('public_key', 'of another key', `of ${params.key_path}`)]),
    ...(signed || said.some(({ key: name }) => name === 'issuer') ? [] : [change('signature', 'of another CA', `of ${params.ca_cert}`)]),
  ];
};

/** An existing CA is only renewed, and keeps its key so that its certificates stay valid. E_STATE for a change that needs a new CA. */
const renewal = (ready: Ready, certificate: X509Certificate, key: KeyObject | undefined): Changes => {
  const { params } = ready;
  const refuse = (what: string): never => {
    throw new KplayError('E_STATE', `${params.path} already exists, and ${what}`, {
      hint: 'replacing a CA would invalidate the certificates it has issued. Restore the missing files, or move the CA files away',
    });
  };
  const [found, want] = [subjectOf(certificate), wanted(ready)['subject']];
  if (!certificate.ca) refuse('it is not a CA');
  if (found !== want) refuse(`its subject is ${found}, not ${want}`);
  if (key === undefined) return refuse(`its key is not at ${params.key_path}`);
  if (!certificate.checkPrivateKey(key)) refuse(`${params.key_path} is not its key`);
  const due = expiry(ready, certificate);
  if (due.length > 0 && issuerOf(certificate) !== found)
    refuse(`expires soon, but only ${issuerOf(certificate)}, which issued it, can renew it`);
  return due;
};

interface Plan {
  readonly files: { readonly certificate: FilePlan; readonly key: FilePlan };
  /** The existing certificate. */
  readonly certificate: X509Certificate | undefined;
  /** Unset if a new key must be generated. */
  readonly key: KeyObject | undefined;
  readonly reissue: boolean;
  readonly changes: Changes;
}

const plan = (ready: Ready, { at, keyAt, pem, keyPem, ...ids }: Seen, mode: Mode): Plan => {
  const { params } = ready;
  const certificate = readCertificate(pem);
  const old = readKey(keyPem, keyAt.path);
  const usable = old && (params.ca || typeOf(old) === params.key_type) ? old : undefined;
  const issued = params.ca && certificate ? renewal(ready, certificate, usable) : differences(ready, certificate, usable);
  const reissue = issued.length > 0;
  const key = reissue && params.rekey ? undefined : usable;
  const { owner, group } = params;
  const files = {
    certificate: planFile(at, pem, { owner, group, mode: params.mode }, ids, reissue, mode),
    key: planFile(keyAt, keyPem, { owner, group, mode: params.key_mode }, ids, key === undefined, mode),
  };
  const replaced = old ? `${typeOf(old)} (old)` : keyPem ? 'no private key' : null;
  const keyed = key ? [] : [{ path: files.key.path, key: 'key', before: replaced, after: `${params.key_type} (new)` }];
  const changes = [
    ...keyed,
    ...files.key.changes,
    ...issued.map(one => ({ path: files.certificate.path, ...one })),
    ...files.certificate.changes,
  ];
  return { files, certificate, key, reissue, changes };
};

/** A certificate and its key, both generated on the controller. */
export const certificate = definePrepared<Seen, Ready, Plan>()({
  name: 'certificate',
  summary: 'Issue and renew an X.509 certificate and its private key with a CA on the controller, or create that CA.',
  args,
  reach: 'host',
  prepare,
  observe: ({ params }) => ({
    at: { kind: stat, subject: params.path },
    keyAt: { kind: stat, subject: params.key_path },
    pem: { kind: content, subject: params.path },
    keyPem: { kind: secret, subject: params.key_path },
    ...accountProbes(params),
  }),
  analyze: plan,

  /** Writes the key first: a run that is killed in between leaves a key without a certificate, which the next run issues. */
  act({ params, authority, now }, _seen, { files, key: old, reissue }) {
    const key = old ?? makeKey(params.key_type);
    const stated = {
      commonName: params.common_name,
      organization: params.organization,
      names: canonicalSet(params.subject_alt_names),
      usages: [...new Set(params.usages)],
      ca: params.ca,
      notBefore: new Date(now.getTime() - BACKDATE_MS),
      notAfter: new Date(now.getTime() + params.days * DAY_MS),
    };
    const issuer = params.ca ? { key } : authority;
    if (issuer === undefined) throw new KplayError('E_FILE', `${params.ca_cert} does not exist`);
    const text = reissue ? Buffer.from(issue(stated, key, issuer).toString()) : undefined;
    const show = { script: sh`cat -- ${files.certificate.path}`, writes: [] };
    return [...fileSteps(files.key, old ? undefined : privatePem(key)), ...fileSteps(files.certificate, text), show];
  },

  result(ready, _seen, { files, certificate: before, reissue }, outputs) {
    const paths = { path: files.certificate.path, key_path: files.key.path };
    const shown = outputs ? readCertificate(outputs.at(-1)?.stdout) : reissue ? undefined : before;
    if (shown === undefined) return paths;
    return {
      ...paths,
      not_after: shown.validToDate.toISOString(),
      days_left: daysLeft(shown, ready.now),
      serial: shown.serialNumber,
      fingerprint: shown.fingerprint256,
    };
  },
});
