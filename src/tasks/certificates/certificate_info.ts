import type { X509Certificate } from 'node:crypto';
import { KplayError } from '../../model/errors.ts';
import { content } from '../../hosts/probes/content.ts';
import { argsOf, listOf, path } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { daysLeft, describeCertificate, readCertificate } from './read.ts';

const args = argsOf(() => ({
  paths: listOf(path).describe('Certificates in PEM on the host, or kubeconfigs that hold one. What is not there is left out.'),
}));

/** The certificate that a kubeconfig logs in with. */
const withinKubeconfig = (text: Buffer): X509Certificate | undefined => {
  const [, data] = /^\s*client-certificate-data:\s*["']?([\w+/=]+)/m.exec(text.toString()) ?? [];
  return readCertificate(data === undefined ? undefined : Buffer.from(data, 'base64'));
};

/** Of community.crypto.x509_certificate_info for many files at once: what certificates say, and how long they are good for. */
export const certificateInfo = defineModule<readonly (Buffer | undefined)[]>()({
  name: 'certificate_info',
  summary: 'Tell what certificates say, and how many days they are valid yet.',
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
      if (certificate === undefined) throw new KplayError('E_STATE', `${file} holds no certificate`);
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
