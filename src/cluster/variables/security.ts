import { variable, type Variables, type VariableTypes } from './types.ts';

export const securityVariables = (type: VariableTypes): Variables => ({
  kube_hardening: variable(type.boolean, 'Apply the [hardened settings](../guides/hardening.md). `kplay init` writes `true`.', {
    isAlwaysStrict: true,
  }),
  kube_csr_signing: variable(
    type.boolean,
    'Sign approved [CertificateSigningRequests](../guides/certificates.md#sign-certificate-signing-requests) for client certificates.',
    { isAlwaysStrict: true, default: '`kube_hardening`' },
  ),
  kube_pod_security: variable(
    type.choice('baseline', 'restricted', 'privileged'),
    'With `kube_hardening`, the Pod Security level of namespaces that have no label.',
    { isAlwaysStrict: true },
  ),
  kube_audit_dir: variable(type.absolutePath, 'With `kube_hardening`, the directory of the audit log on the control plane nodes.'),
  kube_audit_policy: variable(type.dict(), "With `kube_hardening`, an audit `Policy` to use instead of kplay's."),
  kube_oidc_issuer_url: variable(
    type.orEmpty(type.matching('an https URL without a query', /^https:\/\/[^\s/?#@]+(?:\/[^\s?#]*)?$/)),
    'The OpenID Connect (OIDC) provider whose ID tokens the API accepts.',
    { isAlwaysStrict: true },
  ),
  kube_oidc_client_id: variable(type.text, 'The client ID that the tokens must be issued for.'),
  kube_oidc_username_claim: variable(type.text, 'The claim with the user name.'),
  kube_oidc_groups_claim: variable(type.text, "The claim with the user's groups."),
  kube_oidc_prefix: variable(
    type.matching('a prefix that does not begin with system', /^(?!system)\S+$/),
    'Precedes user and group names, so that the provider cannot issue names such as `system:masters`.',
    { isAlwaysStrict: true },
  ),
  kube_oidc_ca: variable(
    type.orEmpty(type.path),
    "The file on the controller with the CA of the provider's certificate, if it is private.",
  ),
});
