import { posix } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import type { Change, Changes } from '../../model/module.ts';
import type { Checkout, LocalRepository } from './checkout.ts';
import { fetchOf, type GitRequest, type GitPlan } from './git-script.ts';
import { withoutPasswords } from './remote.ts';
import { headBranch, needsFetch, kindOf, wantedCommit } from './versions.ts';

export interface CheckoutPlan extends GitPlan {
  readonly wanted: string | undefined;
  readonly changes: Changes;
}
interface PlanArgs extends GitRequest {
  readonly clone: boolean;
}
/** What counts as no change: commits of other branches that come along, another name for the same commit. */
export const UNREPORTED_CHANGE = 'fetch';

/** Ansible compares URLs as if they were paths. */
const isSameUrl = (one: string, other: string): boolean =>
  [one, other].map(url => posix.resolve('/', url)).every((url, _, [first]) => url === first);

/** Whether HEAD is where a checkout of the version would leave it. */
const isCheckedOut = ({ version, bare }: PlanArgs, { local, remote = new Map() }: Checkout, wanted: string | undefined): boolean => {
  if (local === undefined || bare) return true;
  const kind = kindOf(version, remote);
  const branch = kind === 'head' ? headBranch(local) : kind === 'branch' || local.refs.has(`refs/heads/${version}`) ? version : undefined;
  return local.branch === branch && local.head === wanted;
};

const updateChanges = (
  params: PlanArgs,
  seen: Checkout,
  local: LocalRepository,
  wanted: string | undefined,
  isUrlNew: boolean,
): Changes => {
  const { version, remote: name, recursive, track_submodules, verify_commit, bare } = params;
  const { remote = new Map() } = seen;
  const { options, refspecs } = fetchOf(params, local, kindOf(version, remote));
  const expected = refspecs.length > 0 ? refspecs : local.refspecs;
  const isOld =
    needsFetch(options.includes('--tags') ? [...expected, 'refs/tags/*:refs/tags/*'] : expected, name, local, remote) ||
    (options.includes('--depth') && !local.hasDepth);
  const isDone = !isOld && isCheckedOut(params, seen, wanted) && !verify_commit && !(track_submodules && recursive);
  const counted: readonly (Change | false)[] = [
    local.isModified && { key: 'local modifications', before: true, after: false },
    isUrlNew && { key: 'remote_url', before: withoutPasswords(local.remoteUrl), after: withoutPasswords(seen.url) },
    wanted !== local.head && { key: 'commit', before: local.head, after: wanted ?? version },
    recursive && !bare && local.hasOtherSubmodules && { key: 'submodules', before: 'other commits', after: 'those of the checkout' },
  ];
  const changes = counted.filter(change => change !== false);
  return changes.length > 0 || isDone ? changes : [{ key: UNREPORTED_CHANGE, before: null, after: withoutPasswords(seen.url) }];
};

/** E_STATE where local modifications are in the way, or a version cannot be told. */
export const planCheckout = (params: PlanArgs, seen: Checkout, check: boolean): CheckoutPlan => {
  const { version, clone, update, force } = params;
  const { local, separateDirectory, archive, path: dest } = seen;
  const wanted = wantedCommit(version, seen);
  const nothing = { relocates: false, updates: false, isUrlNew: false, wanted };
  if (local === undefined) {
    if ((check || !clone) && wanted === undefined) throw new KplayError('E_STATE', `Could not determine remote revision for ${version}`);
    return { ...nothing, changes: clone ? [{ key: 'commit', before: null, after: wanted ?? version }] : [] };
  }
  const relocates = separateDirectory !== undefined && separateDirectory !== local.gitDirectory;
  const around: readonly (Change | false)[] = [
    relocates && { key: 'git_dir', before: local.gitDirectory, after: separateDirectory },
    archive?.isSame === false && { key: 'archive', before: null, after: archive.path },
  ];
  const others = around.filter(change => change !== false);
  if (!update) return { ...nothing, relocates, changes: others };
  if (local.isModified && !force)
    throw new KplayError('E_STATE', `Local modifications exist in the destination: ${dest} (force=no).`, {
      fields: { before: local.head },
    });
  const isUrlNew = local.remoteUrl !== '' && !isSameUrl(local.remoteUrl, seen.url);
  return { ...nothing, relocates, updates: true, isUrlNew, changes: [...others, ...updateChanges(params, seen, local, wanted, isUrlNew)] };
};
