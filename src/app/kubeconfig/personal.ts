import { checkPerson, checkTtl, type TokenRequest } from '../../cluster/personal-tokens.ts';
import { KplayError } from '../../model/errors.ts';
import type { personalAccess } from '../settings/definitions/commands.ts';
import type { ValuesOf } from '../settings/option.ts';

export type PersonalFlags = ValuesOf<typeof personalAccess.options>;
export type PersonalRequest = ({ readonly action: 'issue' } & TokenRequest) | { readonly action: 'revoke'; readonly person: string };

/** Undefined if the administrator's kubeconfig is asked for. Fails with E_USAGE. */
export const personalRequestOf = ({ person, ttlMs, clusterRole, revoke }: PersonalFlags): PersonalRequest | undefined => {
  if (person === undefined) {
    if (ttlMs === undefined && clusterRole === undefined && !revoke) return undefined;
    throw new KplayError('E_USAGE', '--ttl, --role and --revoke need --user NAME');
  }
  checkPerson(person);
  if (revoke) return { action: 'revoke', person };
  if (ttlMs === undefined)
    throw new KplayError('E_USAGE', '--user needs --ttl or --revoke', { hint: 'for example --ttl 8h. For the SSH user, use -u' });
  checkTtl(ttlMs);
  return { action: 'issue', person, ttlMs, role: clusterRole };
};
