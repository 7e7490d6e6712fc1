import { posix } from 'node:path';

/** A certificate file or a kubeconfig that embeds one, as the module certificate_info describes it. */
export interface FoundCertificate {
  readonly path: string;
  readonly ca: boolean;
  readonly days_left: number;
  /** Distinguished names: `O=system:masters, CN=admin`. */
  readonly subject: string;
  readonly issuer: string;
  readonly subject_alt_names: readonly string[];
  readonly usages: readonly string[];
}

export interface RenewalPolicy {
  /** A certificate is due when it has fewer days left. */
  readonly days: number;
  /** The host's PKI directory. */
  readonly directory: string;
  /** The CAs whose keys the controller has. */
  readonly cas: readonly { readonly file: string; readonly common_name: string }[];
}

interface Subject {
  readonly common_name: string;
  readonly organization: readonly string[];
}

export interface DueCertificates {
  /** In the form of pki_leaves in the role pki. */
  readonly leaves: readonly (Subject & {
    readonly file: string;
    readonly authority: string;
    readonly names: readonly string[];
    readonly usages: readonly string[];
  })[];
  readonly kubeconfigs: readonly (Subject & { readonly name: string })[];
}

const subjectOf = ({ path, subject }: FoundCertificate): Subject => {
  const values = (prefix: string): readonly string[] =>
    subject.split(', ').flatMap(part => (part.startsWith(prefix) ? [part.slice(prefix.length)] : []));
  const [name] = values('CN=');
  if (name === undefined) throw new RangeError(`cannot renew ${path}: its subject has no common name`);
  return { common_name: name, organization: values('O=') };
};

/**
 * What to reissue on an adopted host, with unchanged subjects and SANs. CAs are skipped, and so are certificate files of other issuers or
 * outside the PKI directory.
 */
export const dueCertificates = (found: readonly FoundCertificate[], { days, directory, cas }: RenewalPolicy): DueCertificates => {
  const due = found.filter(({ ca, days_left: left }) => !ca && left < days);
  const isKubeconfig = ({ path }: FoundCertificate): boolean => path.endsWith('.conf');
  return {
    leaves: due.flatMap(certificate => {
      const { path, issuer, subject_alt_names: names, usages } = certificate;
      const authority = cas.find(ca => issuer === `CN=${ca.common_name}`)?.file;
      if (isKubeconfig(certificate) || authority === undefined || !path.startsWith(`${directory}/`)) return [];
      return [{ file: path.slice(directory.length + 1).replace(/\.crt$/, ''), authority, ...subjectOf(certificate), names, usages }];
    }),
    kubeconfigs: due.filter(isKubeconfig).map(config => ({ name: posix.basename(config.path, '.conf'), ...subjectOf(config) })),
  };
};
