import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/json.ts';
import { isBefore } from '../versions/version.ts';
import { AUDIT_POLICY } from './audit-policy.ts';
import { CIPHER_SUITES, probes, requests } from './settings.ts';

export interface Oidc {
  readonly issuerUrl: string;
  readonly clientId: string;
  readonly usernameClaim: string;
  readonly groupsClaim: string;
  readonly prefix: string;
  /** PEM. Empty: the CAs of the API server's image. */
  readonly ca: string;
}

export interface ApiServerSettings {
  readonly version: string;
  readonly isAdopted: boolean;
  readonly isHardened: boolean;
  /** The names of the flags that `kube_flags` sets. They are applied last. */
  readonly userFlags: ReadonlySet<string>;
  /** Where the configuration files go. */
  readonly directory: string;
  readonly port: number;
  readonly podSecurity: string;
  readonly auditDirectory: string;
  /** Empty: kplay's. */
  readonly auditPolicy: Fields;
  readonly oidc: Oidc | undefined;
}

export interface ApiServerConfig {
  readonly flags: readonly string[];
  /** By path. */
  readonly files: Readonly<Record<string, Fields>>;
  readonly directories: readonly string[];
  /** Further fields of its container. */
  readonly container: Fields;
}

const HEALTH_PATHS = ['/healthz', '/livez', '/readyz'];

/** What `kube_hardening` and OIDC add to the API server. Fails with E_ARGS for settings with which it would not start. */
export const apiServerConfig = (settings: ApiServerSettings): ApiServerConfig => {
  const { isHardened, oidc, directory, auditDirectory } = settings;
  if (!isHardened && oidc === undefined) return { flags: [], files: {}, directories: [], container: {} };
  refuseConflicts(settings);
  const files = [
    { flag: 'authentication-config', path: `${directory}/authentication.yaml`, content: authentication(settings) },
    ...(isHardened
      ? [
          { flag: 'admission-control-config-file', path: `${directory}/admission.yaml`, content: admission(settings) },
          { flag: 'audit-policy-file', path: `${directory}/audit-policy.yaml`, content: auditPolicy(settings) },
        ]
      : []),
  ];
  return {
    flags: [...files.map(({ flag, path }) => `--${flag}=${path}`), ...(isHardened ? hardenedFlags(settings) : [])],
    files: Object.fromEntries(files.map(({ path, content }) => [path, content])),
    directories: isHardened ? [directory, auditDirectory] : [directory],
    container: isHardened ? container(settings) : {},
  };
};

const refuseConflicts = ({ version, isAdopted, isHardened, userFlags, oidc }: ApiServerSettings): void => {
  const variable = isHardened ? 'kube_hardening' : 'kube_oidc_issuer_url';
  const refuse = (why: string, hint: string): never => {
    throw new KplayError('E_ARGS', `${variable} ${why}. ${hint}`);
  };
  if (isAdopted) refuse('is not supported for an adopted cluster', "Set the API server's flags in kube_flags instead");
  // The first version with anonymous access by path.
  if (isBefore(version, '1.32')) refuse(`needs Kubernetes 1.32 or later, not ${version}`, 'Upgrade the cluster first');
  const oidcFlag = [...userFlags].find(name => name.startsWith('oidc-'));
  if (oidcFlag !== undefined)
    refuse(`cannot be combined with ${oidcFlag} in kube_flags`, 'Use the kube_oidc_* variables instead of the flags');
  if (oidc !== undefined && userFlags.has('authentication-config'))
    throw new KplayError('E_ARGS', 'authentication-config in kube_flags would replace kube_oidc_issuer_url. Remove one of them');
};

const hardenedFlags = ({ auditDirectory }: ApiServerSettings): readonly string[] => [
  '--profiling=false',
  `--audit-log-path=${auditDirectory}/audit.log`,
  '--audit-log-maxage=30',
  '--audit-log-maxbackup=10',
  '--audit-log-maxsize=100',
  // Without it, open watches keep a stopping API server alive until it is killed.
  '--shutdown-watch-termination-grace-period=2s',
  '--service-account-extend-token-expiration=false',
  `--tls-cipher-suites=${CIPHER_SUITES.join(',')}`,
];

/** v1beta1 is the version that Kubernetes 1.32 to 1.37 all read, so an upgrade leaves the file alone. */
const authentication = ({ isHardened, userFlags, oidc }: ApiServerSettings): Fields => ({
  apiVersion: 'apiserver.config.k8s.io/v1beta1',
  kind: 'AuthenticationConfiguration',
  // The API server refuses to start with both this and the flag.
  ...(isHardened && !userFlags.has('anonymous-auth') && { anonymous: { enabled: true, conditions: HEALTH_PATHS.map(path => ({ path })) } }),
  jwt: oidc === undefined ? [] : [authenticator(oidc)],
});

const authenticator = ({ issuerUrl, clientId, usernameClaim, groupsClaim, prefix, ca }: Oidc): Fields => ({
  issuer: { url: issuerUrl, audiences: [clientId], ...(ca !== '' && { certificateAuthority: ca }) },
  claimMappings: { username: { claim: usernameClaim, prefix }, groups: { claim: groupsClaim, prefix } },
});

const admission = ({ podSecurity }: ApiServerSettings): Fields => ({
  apiVersion: 'apiserver.config.k8s.io/v1',
  kind: 'AdmissionConfiguration',
  plugins: [
    {
      name: 'PodSecurity',
      configuration: {
        apiVersion: 'pod-security.admission.config.k8s.io/v1',
        kind: 'PodSecurityConfiguration',
        // `enforce` rejects only pods. `warn` also warns when their Deployment is applied.
        defaults: { enforce: podSecurity, warn: podSecurity },
        exemptions: { namespaces: ['kube-system'] },
      },
    },
  ],
});

const auditPolicy = ({ auditPolicy: own }: ApiServerSettings): Fields => ({
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  ...(Object.keys(own).length > 0 ? own : AUDIT_POLICY),
});

/** The kubelet's probes are anonymous. A restart does not bring etcd back, so its check is left out. */
const container = ({ userFlags, port }: ApiServerSettings): Fields => {
  const mayRefuseProbes = userFlags.has('anonymous-auth') || userFlags.has('authentication-config');
  return { ...requests('250m'), ...(!mayRefuseProbes && probes(port, '/livez?exclude=etcd')) };
};
