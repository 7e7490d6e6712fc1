import type { Checkout, LocalRepository, Refs } from './checkout.ts';

/** What a version is called by at the remote. */
export type VersionKind = 'head' | 'branch' | 'tag' | 'commit';
export const kindOf = (version: string, remote: Refs): VersionKind => {
  if (version === 'HEAD') return 'head';
  if (remote.has(`refs/heads/${version}`)) return 'branch';
  return remote.has(`refs/tags/${version}`) ? 'tag' : 'commit';
};

/** The branch that the version HEAD stands for in a checkout. */
export const headBranch = ({ branch, remoteBranch }: LocalRepository): string => branch ?? remoteBranch ?? '';

/** The commit that the remote has for a version; of one that it does not name, the one that is known here, or the version itself. */
export const wantedCommit = (version: string, { local, remote = new Map() }: Checkout): string | undefined => {
  switch (kindOf(version, remote)) {
    case 'head':
      return remote.get(local === undefined ? 'HEAD' : `refs/heads/${headBranch(local)}`);
    case 'branch':
      return remote.get(`refs/heads/${version}`);
    case 'tag':
      return remote.get(`refs/tags/${version}^{}`) ?? remote.get(`refs/tags/${version}`);
    case 'commit':
      return local?.wanted ?? version;
  }
};

/** What a fetch with a refspec makes of the remote's refs: names here, with what they are then. */
const fetched = (refspec: string, remoteName: string, remote: Refs): readonly (readonly [name: string, commit: string])[] => {
  const [, from = '', to] = /^\+?([^:]*)(?::(.*))?$/.exec(refspec) ?? [];
  const [before = '', after] = (from.startsWith('refs/') ? from : `refs/heads/${from}`).split('*');
  if (to === '') return [];
  const short = to ?? `refs/remotes/${remoteName}/${from}`;
  const target = short.startsWith('refs/') ? short : `refs/heads/${short}`;
  return [...remote].flatMap(([name, commit]) => {
    if (name.endsWith('^{}')) return [];
    if (after === undefined) return name === before ? [[target, commit]] : [];
    if (!name.startsWith(before) || !name.endsWith(after)) return [];
    return [[target.replace('*', () => name.slice(before.length, name.length - after.length)), commit]];
  });
};

/** Whether a fetch with these refspecs would bring something. */
export const needsFetch = (refspecs: readonly string[], remoteName: string, local: LocalRepository, remote: Refs): boolean =>
  refspecs.some(refspec => fetched(refspec, remoteName, remote).some(([name, commit]) => local.refs.get(name) !== commit));
