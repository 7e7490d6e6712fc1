import { KplayError } from '../../model/errors.ts';
import { failureReason } from '../../model/text/reason.ts';
import { outputFields } from '../program.ts';
import { withoutPasswords } from './remote.ts';

/** What git failed at, with its reason: the first line that it calls an error, as advice follows. */
export const gitError = (what: string, said: string, rc: number): KplayError => {
  const told = withoutPasswords(said).trim();
  const reason = told.split('\n').find(line => /^(?:fatal|error): /.test(line)) ?? failureReason(told);
  const message = [withoutPasswords(what), reason].filter(Boolean).join(': ');
  return new KplayError('E_ACT', message, { detail: told, fields: { rc, ...outputFields('', told) } });
};
