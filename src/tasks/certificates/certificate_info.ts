import type { X509Certificate } from 'node:crypto';
import { KplayError } from '../../model/errors.ts';
import { content } from '../../hosts/probes/content.ts';
import { argsOf, listOf, path } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { daysLeft, describeCertificate, readCertificate } from './read.ts';

const args = argsOf(() => ({
  paths: listOf(path).describe(
    'Paths on the host of PEM certificates, or of kubeconfigs with a client certificate. Missing files are skipped.',
  ),
}));

/** The client certificate that is embedded in a kubeconfig. */
const withinKubeconfig = (text: Buffer): X509Certificate | undefined => {
  const [, data] = /^\s*client-certificate-data:\s*["']?([\w+/=]+)/m.exec(text.toString()) ?? [];
  return readCertificate(data === undefined ? undefined : Buffer.from(data, 'base64'));
};

/** A subset of community.crypto.x509_certificate_info, for many files at once. */
export const certificateInfo = defineModule<readonly (Buffer | undefined)[]>()({
  name: 'certificate_info',
  summary: 'Read the subject, SANs, issuer and remaining validity of certificates.',
  reach: 'host',
  args,
  observe: ({ paths }) => paths.map(subject => ({ kind: content, subject })),
  analyze: () => [],
  act: () => [],
  result: ({ paths }, seen) => ({
    changed: false,
    certificates: paths.flatMap((file, index) => {
      const pem = seen[index];
      if (pem === undefined) return [];
      const certificate = readCertificate(pem) ?? withinKubeconfig(pem);
      if (certificate === undefined) throw new KplayError('E_STATE', `${file} contains no certificate`);
      return [
        {
          path: file,
          ...describeCertificate(certificate),
          not_before: certificate.validFromDate.toISOString(),
          not_after: certificate.validToDate.toISOString(),
          days_left: daysLeft(certificate, new Date()),
        },
      ];
    }),
  }),
});
