/** The rules of etcd's upgrade guides and of the Kubernetes version skew policy, as data. upgrade-policy.ts applies them. */

interface Rule {
  readonly component: string;
  readonly why: string;
  /** The upstream document that states the rule. */
  readonly see: string;
}

const SKEW_POLICY = 'https://kubernetes.io/releases/version-skew-policy/';
const ETCD_CHANGELOG = 'https://github.com/etcd-io/etcd/blob/main/CHANGELOG';

/** Components that may move at most one minor version above their oldest instance, and never below its minor version. */
export const ONE_MINOR_AT_A_TIME: readonly (Rule & { readonly hint: string })[] = [
  {
    component: 'etcd',
    why: 'upgrades go one minor version at a time, and a rollback is possible only until the last member is upgraded',
    hint: 'upgrade through each minor version in turn; to downgrade, restore a snapshot',
    see: 'https://etcd.io/docs/v3.6/upgrades/',
  },
  {
    component: 'kube-apiserver',
    why: 'upgrades go one minor version at a time, and a rollback is possible only until the last API server is upgraded',
    hint: 'upgrade through each minor version in turn; to downgrade, restore an etcd snapshot',
    see: SKEW_POLICY,
  },
];

/** Before an upgrade from the minor version `from` to `to`, every instance must run at least `minimum`. */
export const MINIMUM_PATCHES: readonly (Rule & { readonly from: string; readonly to: string; readonly minimum: string })[] = [
  {
    component: 'etcd',
    from: '3.5',
    to: '3.6',
    minimum: '3.5.32',
    why:
      '3.6 reads the membership from a store that older 3.5 releases left inconsistent: promoted members become learners again ' +
      '("too many learner members"), and removed members reappear',
    see: 'https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/',
  },
  {
    component: 'etcd',
    from: '3.6',
    to: '3.7',
    minimum: '3.6.11',
    why: 'older 3.6 releases may be incompatible with 3.7 members',
    see: 'https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/',
  },
];

/** A serious bug in the releases from `from` up to, but not including, `fixedIn`. */
export interface KnownIssue extends Rule {
  readonly from: string;
  readonly fixedIn: string;
  /** kplay refuses to install these releases. `kplay status` reports the other issues as warnings. */
  readonly isRefused: boolean;
  readonly hint: string;
}
export const KNOWN_ISSUES: readonly KnownIssue[] = [
  {
    component: 'etcd',
    from: '3.4',
    fixedIn: '3.4.22',
    isRefused: false,
    why: 'before 3.4.22, the data of members can diverge if etcd authentication is enabled',
    hint: 'use the latest 3.4 release, then upgrade to 3.5',
    see: `${ETCD_CHANGELOG}/README.md`,
  },
  {
    component: 'etcd',
    from: '3.5',
    fixedIn: '3.5.3',
    isRefused: true,
    why: 'etcd 3.5.0 to 3.5.2 can corrupt data when it is killed under load',
    hint: 'use the latest 3.5 release',
    see: `${ETCD_CHANGELOG}/README.md`,
  },
  {
    component: 'etcd',
    from: '3.5.3',
    fixedIn: '3.5.6',
    isRefused: false,
    why: 'before 3.5.6, the revisions of members can diverge if one is killed during defragmentation',
    hint: 'use the latest 3.5 release',
    see: `${ETCD_CHANGELOG}/README.md`,
  },
  {
    component: 'etcd',
    from: '3.6',
    fixedIn: '3.6.4',
    isRefused: false,
    why: 'before 3.6.4, a member may fail to restart after a learner is promoted, which etcd-replace.yaml and scale-out.yaml do',
    hint: 'use the latest 3.6 release',
    see: `${ETCD_CHANGELOG}/CHANGELOG-3.6.md`,
  },
];

/** A component must not be newer than any `other`, nor more than `maxMinorsBehind` older. With `before`, only for its older releases. */
interface SkewRule extends Rule {
  readonly other: string;
  readonly maxMinorsBehind: number;
  readonly before?: string;
}
const behindApiServer = (component: string, maxMinorsBehind: number, why: string, before?: string): SkewRule => ({
  component,
  other: 'kube-apiserver',
  maxMinorsBehind,
  why,
  see: SKEW_POLICY,
  ...(before !== undefined && { before }),
});
export const SKEW_RULES: readonly SkewRule[] = [
  behindApiServer('kubelet', 3, 'a kubelet must not be newer than an API server, or more than three minor versions older'),
  behindApiServer('kubelet', 2, 'a kubelet before 1.25 must not be more than two minor versions older than an API server', '1.25'),
  behindApiServer('kube-proxy', 3, 'kube-proxy must not be newer than an API server, or more than three minor versions older'),
  behindApiServer('kube-proxy', 2, 'kube-proxy before 1.25 must not be more than two minor versions older than an API server', '1.25'),
  behindApiServer(
    'kube-controller-manager',
    1,
    'a controller manager must not be newer than an API server, or more than one minor version older',
  ),
  behindApiServer('kube-scheduler', 1, 'a scheduler must not be newer than an API server, or more than one minor version older'),
];

/** Since the release `from`, a component needs at least `minimum` of `other`. */
export const DEPENDENCIES: readonly (Rule & { readonly from: string; readonly other: string; readonly minimum: string })[] = [
  {
    component: 'kube-apiserver',
    from: '1.34',
    other: 'etcd',
    minimum: '3.5.13',
    why: 'since 1.34, API servers serve consistent reads from their watch cache, which needs the progress notifications of newer etcd',
    see: 'https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/',
  },
];
