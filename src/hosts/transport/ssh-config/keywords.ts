import { type HostConfig, isNone, isOff, isOn } from './line.ts';

/** What decides whether a keyword has an effect on a connection. */
export interface KeywordContext {
  readonly config: HostConfig;
  readonly host: string;
  /** A jump host carries one TCP stream: ssh opens no session there, and sets up no forwarding. */
  readonly isJump: boolean;
  readonly hasAgent: boolean;
  readonly hasDisplay: boolean;
}

/** Something in a host's configuration that only OpenSSH can do. */
export interface OpensshNeed {
  /** A phrase for messages, such as "ForwardAgent is set". */
  readonly reason: string;
  /** Whether it is unsafe or impossible to connect without it. */
  readonly isRequired?: true;
}

const names = (text: string): readonly string[] => text.trim().split(/\s+/);

/** The built-in client implements these. */
const BUILT_IN = names(`
  AddressFamily BatchMode BindAddress BindInterface CanonicalDomains CanonicalizeFallbackLocal CanonicalizeHostname CanonicalizeMaxDots
  CanonicalizePermittedCNAMEs Ciphers ClearAllForwardings ConnectionAttempts ConnectTimeout ControlMaster ControlPersist GlobalKnownHostsFile
  HashKnownHosts Host HostKeyAlgorithms HostKeyAlias HostName IdentitiesOnly IdentityAgent IdentityFile IgnoreUnknown Include
  KbdInteractiveAuthentication KexAlgorithms MACs Match PasswordAuthentication Port PreferredAuthentications ProxyCommand ProxyJump
  PubkeyAuthentication RequiredRSASize SendEnv ServerAliveCountMax ServerAliveInterval SetEnv StrictHostKeyChecking Tag User UserKnownHostsFile`);

/** These are other ways to log in, which OpenSSH tries if the built-in client fails. */
const FALLBACK = names('ControlPath GSSAPIAuthentication');

/** These only modify a feature for which OpenSSH is used anyway: certificates, FIDO keys, GSSAPI, host-based authentication, forwarding. */
const MODIFIERS = names(`
  CASignatureAlgorithms EnableSSHKeysign ExitOnForwardFailure ForwardX11Timeout ForwardX11Trusted GatewayPorts GSSAPIClientIdentity
  GSSAPIKexAlgorithms GSSAPIRenewalForcesRekey GSSAPIServerIdentity GSSAPITrustDNS HostbasedAcceptedAlgorithms PermitLocalCommand PermitRemoteOpen
  SecurityKeyProvider StreamLocalBindMask StreamLocalBindUnlink TunnelDevice XAuthLocation`);

/** These affect neither the login nor a task: logging, terminals, tuning, ssh's own bookkeeping, and keywords that ssh itself ignores. */
const NO_EFFECT = names(`
  AddKeysToAgent Compression EnableEscapeCommandline EscapeChar FingerprintHash IPQoS LogLevel LogVerbose NumberOfPasswordPrompts
  ObscureKeystrokeTiming RekeyLimit RequestTTY SyslogFacility TCPKeepAlive UpdateHostKeys VisualHostKey WarnWeakCrypto
  AFSTokenPassing Cipher CompressionLevel FallBackToRsh GlobalKnownHostsFile2 KerberosAuthentication KerberosTGTPassing Protocol
  RhostsAuthentication RhostsRSAAuthentication RSAAuthentication UsePrivilegedPort UseRoaming UserKnownHostsFile2 UseRsh`);

/** These would keep ssh from running kplay's shell, so they are reset to these values. Versions before 8.7 reject most of them. */
export const SESSION_DEFAULTS: Readonly<Record<string, string>> = {
  ForkAfterAuthentication: 'no',
  RemoteCommand: 'none',
  SessionType: 'default',
  StdinNull: 'no',
};

type Condition = (context: KeywordContext) => boolean;
const always: Condition = () => true;
const inSession: Condition = ({ isJump }) => !isJump;
const forwardsPorts: Condition = ({ isJump, config }) => !isJump && !isOn(config, 'clearallforwardings');

/** These select OpenSSH, unless their value is `no` or `none`, or their condition is false. */
const OPENSSH: Readonly<Record<string, Condition>> = {
  CertificateFile: always,
  ChannelTimeout: always,
  CheckHostIP: always,
  DynamicForward: forwardsPorts,
  // Any value but `yes` names a socket.
  ForwardAgent: ({ isJump, hasAgent, config }) => !isJump && (hasAgent || !isOn(config, 'forwardagent')),
  ForwardX11: ({ isJump, hasDisplay }) => !isJump && hasDisplay,
  GSSAPIDelegateCredentials: ({ config }) => isOn(config, 'gssapiauthentication'),
  GSSAPIKeyExchange: always,
  HostbasedAuthentication: always,
  KbdInteractiveDevices: always,
  KnownHostsCommand: always,
  LocalCommand: ({ config }) => isOn(config, 'permitlocalcommand'),
  LocalForward: forwardsPorts,
  NoHostAuthenticationForLocalhost: ({ host }) => /^(localhost\b|ip6-localhost$|127\.|::1$)/.test(host),
  PKCS11Provider: always,
  ProxyUseFdpass: ({ config }) => !isNone(config.get('proxycommand') ?? ['none']),
  PubkeyAcceptedAlgorithms: ({ config }) => restrictsUserKeys(config.get('pubkeyacceptedalgorithms')?.[0] ?? ''),
  RefuseConnection: always,
  RemoteForward: forwardsPorts,
  RevokedHostKeys: always,
  Tunnel: inSession,
  VerifyHostKeyDNS: always,
  VersionAddendum: always,
};
const REQUIRED = new Set(['ProxyUseFdpass', 'RefuseConnection', 'RevokedHostKeys']);

const USER_KEY_ALGORITHMS = names('ssh-ed25519 ecdsa-sha2-nistp256 ecdsa-sha2-nistp384 ecdsa-sha2-nistp521 rsa-sha2-256');
/** A list that starts with `+` or `^` only adds algorithms. */
const restrictsUserKeys = (list: string): boolean =>
  !/^[+^]/.test(list) && (list.startsWith('-') || USER_KEY_ALGORITHMS.some(name => !list.split(',').includes(name)));

/** The keywords of ssh_config(5), by how kplay supports them. */
export const KEYWORDS_BY_SUPPORT = {
  builtIn: BUILT_IN,
  fallback: FALLBACK,
  modifier: MODIFIERS,
  noEffect: NO_EFFECT,
  reset: Object.keys(SESSION_DEFAULTS),
  openssh: Object.keys(OPENSSH),
} as const;

/** All of them in lower case. One that is missing here may be misspelled, or known to a newer ssh. */
export const KEYWORDS: ReadonlySet<string> = new Set(
  Object.values(KEYWORDS_BY_SUPPORT).flatMap(list => list.map(name => name.toLowerCase())),
);

const OPENSSH_NAMES = new Map(Object.keys(OPENSSH).map(name => [name.toLowerCase(), name]));

/** The keywords in a host's configuration that select OpenSSH. */
export const keywordNeeds = (context: KeywordContext): readonly OpensshNeed[] =>
  [...context.config].flatMap(([keyword, words]): OpensshNeed[] => {
    if (keyword === 'match') return [{ reason: `kplay cannot evaluate Match ${words.join(' ')}`, isRequired: true }];
    if (!KEYWORDS.has(keyword)) return [{ reason: `${keyword} is set, which kplay does not know` }];
    const name = OPENSSH_NAMES.get(keyword);
    if (name === undefined || isNone(words) || isOff(context.config, keyword) || !OPENSSH[name]!(context)) return [];
    return [{ reason: `${name} is set`, ...(REQUIRED.has(name) && { isRequired: true }) }];
  });
