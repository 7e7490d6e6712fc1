import { basename } from 'node:path/posix';
import { hostCheck } from '../check.ts';
import { REPAIR_PKI } from '../commands.ts';
import type { Certificate } from '../state.ts';

const RENEW = 'run renew.yaml';
const fileNames = (certificates: readonly Certificate[]): string => certificates.map(({ path }) => basename(path)).join(', ');

export const certificatesValid = hostCheck('certificates-valid', ({ certificates }) => {
  const expired = certificates.filter(({ daysLeft }) => daysLeft < 0);
  if (expired.length === 0) return undefined;
  return { severity: 'critical', message: `certificates have expired: ${fileNames(expired)}`, command: RENEW };
});

export const certificatesPresent = hostCheck('certificates-present', ({ spec, components, certificates, certificateError }) => {
  if (certificateError !== undefined)
    return { severity: 'critical', message: `cannot read the certificates: ${certificateError}`, command: REPAIR_PKI };
  const missing = spec.certificates.filter(expected => !certificates.some(({ path }) => path === expected)).map(path => basename(path));
  if (components.length === 0 || missing.length === 0) return undefined;
  return { severity: 'critical', message: `certificates are missing: ${missing.join(', ')}`, command: REPAIR_PKI };
});

export const certificatesExpiring = hostCheck('certificates-expiring', ({ spec, certificates }) => {
  const expiring = certificates.filter(({ daysLeft }) => daysLeft >= 0 && daysLeft < spec.minCertificateDays);
  if (expiring.length === 0) return undefined;
  const days = Math.min(...expiring.map(({ daysLeft }) => daysLeft));
  return { severity: 'warning', message: `certificates expire in ${days} days: ${fileNames(expiring)}`, command: RENEW };
});
