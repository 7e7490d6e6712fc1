import * as z from 'zod';
import { type Filters, defineFilter } from '../../ansible/template/filters/define.ts';
import { requireDefined } from '../../ansible/value/errors.ts';
import { isTruthy } from '../../ansible/value/kinds.ts';
import { fromPlain, type Value } from '../../ansible/value/value.ts';
import { type Fields, isFields, type Plain } from '../../model/json.ts';
import { apiServerConfig, type ApiServerSettings } from '../hardening/apiserver.ts';
import { hardening } from '../hardening/settings.ts';
import { parsed } from './arguments.ts';

const settingsOf = (input: Value): ApiServerSettings => {
  const text = z.coerce.string();
  const fields = z.custom<Fields>(value => isFields(value as Plain), 'expected a dictionary');
  const schema = z.object({
    version: text,
    is_adopted: z.boolean(),
    is_hardened: z.boolean(),
    user_flags: fields,
    directory: text,
    port: z.coerce.number(),
    pod_security: text,
    audit_directory: text,
    audit_policy: fields,
    oidc: z.object({ issuer_url: text, client_id: text, username_claim: text, groups_claim: text, prefix: text, ca: text }),
  });
  const data = parsed('settings of the API server', input, schema);
  const { issuer_url: issuerUrl, client_id: clientId, username_claim: usernameClaim, groups_claim: groupsClaim, prefix, ca } = data.oidc;
  return {
    version: data.version,
    isAdopted: data.is_adopted,
    isHardened: data.is_hardened,
    userFlags: new Set(Object.keys(data.user_flags).filter(name => data.user_flags[name] !== null)),
    directory: data.directory,
    port: data.port,
    podSecurity: data.pod_security,
    auditDirectory: data.audit_directory,
    auditPolicy: data.audit_policy,
    oidc: issuerUrl === '' ? undefined : { issuerUrl, clientId, usernameClaim, groupsClaim, prefix, ca },
  };
};

export const hardeningFilters: Filters = {
  apiserver_config: defineFilter([], settings => fromPlain({ ...apiServerConfig(settingsOf(settings)) })),
  hardening: defineFilter([], isHardened => {
    const { controllerFlags, controllerManager, scheduler, kubelet } = hardening(isTruthy(requireDefined(isHardened)));
    return fromPlain({ controller_flags: controllerFlags, controller_manager: controllerManager, scheduler, kubelet });
  }),
};
