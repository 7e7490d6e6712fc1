import { posix } from 'node:path';
import type { Plain } from '../../model/module.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { type Checkout, type CheckoutQuery, type LocalRepository, writeArchive } from './checkout.ts';
import { reachRemote } from './remote.ts';
import { headBranch, kindOf, type VersionKind } from './versions.ts';

export interface GitRequest extends CheckoutQuery {
  readonly force: boolean;
  readonly reference?: string | undefined;
  readonly single_branch: boolean;
  readonly recursive: boolean;
  readonly track_submodules: boolean;
  readonly verify_commit: boolean;
  readonly gpg_allowlist: readonly string[];
  readonly umask?: Plain | undefined;
}

const depthOption = (depth: number | undefined): readonly string[] => (depth === undefined ? [] : ['--depth', String(depth)]);

/** What is fetched into a checkout: all branches and tags, or with a depth what leads to the version, if that has a name. */
export const fetchOf = (order: GitRequest, local: LocalRepository, kind: VersionKind): { options: string[]; refspecs: string[] } => {
  const { depth, refspec, version, remote, bare } = order;
  const own = refspec === undefined ? [] : [refspec];
  if (depth !== undefined) {
    const branch = `+refs/heads/${version}`;
    const named = {
      head: [headBranch(local)],
      branch: [
        ...(headBranch(local) === version ? [] : [`${branch}:refs/heads/${version}`]),
        `${branch}:refs/remotes/${remote}/${version}`,
      ],
      tag: [`+refs/tags/${version}:refs/tags/${version}`],
      commit: [],
    };
    const refspecs = own.length > 0 ? own : named[kind];
    if (refspecs.length > 0) return { options: [...depthOption(depth)], refspecs };
  }
  return bare
    ? { options: [], refspecs: ['+refs/heads/*:refs/heads/*', '+refs/tags/*:refs/tags/*', ...own] }
    : { options: ['--tags'], refspecs: own };
};

/** `run WHAT PROGRAM …` ends the script with WHAT and the program's output if it fails. */
const RUN = `run() { what=$1; shift; said=$("$@" 2>&1) || { rc=$?; printf '%s\\n%s\\n' "$what" "$said" >&2; exit $rc; }; }
has() { git show-ref --verify --quiet "$1"; }`;

const clone = (order: GitRequest, { path, separateDirectory }: Checkout, kind: VersionKind): string => {
  const { bare, remote, version, depth, refspec, reference, single_branch } = order;
  const named = kind === 'branch' || kind === 'tag';
  const isShallow = depth !== undefined && (named || kind === 'head' || refspec !== undefined);
  const branch = named && (single_branch || (isShallow && refspec === undefined)) ? ['--branch', version] : [];
  const options = [
    ...(bare ? ['--bare'] : ['--origin', remote]),
    ...(isShallow ? depthOption(depth) : []),
    ...(reference === undefined ? [] : ['--reference', reference]),
    ...(single_branch ? ['--single-branch'] : []),
    ...branch,
    ...(separateDirectory === undefined ? [] : [`--separate-git-dir=${separateDirectory}`]),
  ];
  return [
    sh`mkdir -p -- ${posix.dirname(path)}
run "Failed to clone $repo" git clone ${options} -- "$repo" "$dest"
cd "$dest" || exit`,
    bare && remote !== 'origin' ? sh`run "Failed to add the remote $remote" git remote add "$remote" "$repo"` : '',
    refspec === undefined ? '' : sh`run "Failed to fetch" git fetch ${depthOption(depth)} "$remote" ${refspec}`,
  ].join('\n');
};

const update = (order: GitRequest, local: LocalRepository, kind: VersionKind, isUrlNew: boolean): string => {
  const { options, refspecs } = fetchOf(order, local, kind);
  const all = [...options, ...(order.force ? ['--force'] : [])];
  return [
    'cd "$dest" || exit',
    local.isModified ? 'run "Failed to discard local modifications" git reset --hard HEAD' : '',
    isUrlNew ? 'run "Failed to set a new url $repo for $remote" git remote set-url "$remote" "$repo"' : '',
    sh`run "Failed to download remote objects and refs" git fetch ${all} "$remote" ${refspecs}`,
  ].join('\n');
};

const HEAD_BRANCH = `branch=$(git symbolic-ref -q HEAD) || branch=$(git symbolic-ref -q "refs/remotes/$remote/HEAD")
branch=\${branch#refs/heads/} branch=\${branch#refs/remotes/"$remote"/}`;
const CHECK_OUT_BRANCH = `run "Failed to checkout branch $branch" git checkout --force "$branch" --
run "Failed to checkout branch $branch" git reset --hard "$remote/$branch" --`;

const switchVersion = ({ depth, version, remote }: GitRequest, kind: VersionKind): string => {
  if (kind === 'head') return `${HEAD_BRANCH}\n${CHECK_OUT_BRANCH}`;
  if (kind !== 'branch') return 'run "Failed to checkout $version" git checkout --force "$version" --';
  const refspecs = ['heads', `remotes/${remote}`].map(directory => `+refs/heads/${version}:refs/${directory}/${version}`);
  const shallow = sh`has "refs/heads/$branch" || run "Failed to fetch branch from remote: $branch" git fetch ${depthOption(depth)} "$remote" ${refspecs}`;
  return `branch=$version
${depth === undefined ? '' : shallow}
if has "refs/heads/$branch"; then
${CHECK_OUT_BRANCH}
else run "Failed to checkout $branch" git checkout --track -b "$branch" "$remote/$branch"; fi`;
};

/** The key that signed, or its primary key, must be one of the list (gnupg's doc/DETAILS, VALIDSIG). */
const verify = ({ gpg_allowlist }: GitRequest): string => sh`kind=commit
[ "$(git cat-file -t "refs/tags/$version" 2>/dev/null)" != tag ] || kind=tag
run "Failed to verify GPG signature of commit/tag \"$version\"" git verify-$kind --raw "$version"
signers=$(printf '%s\n' "$said" | awk '$2 == "VALIDSIG" { print $3; print $NF }')
allowed=${gpg_allowlist.length === 0 ? '1' : ''}
for key in ${gpg_allowlist}; do for signer in $signers; do [ "$signer" != "$key" ] || allowed=1; done; done
[ -n "$allowed" ] || run "The gpg_allowlist does not include the public key \"$(printf '%s\n' "$signers" | head -n 1)\" for this commit" false`;

/** Like Ansible, it looks whether submodules are there and as the commit has them; only then they count as changed. */
const submodules = ({ track_submodules, force }: GitRequest): string => {
  const options = [...(track_submodules ? ['--remote'] : []), ...(force ? ['--force'] : [])];
  return sh`if [ -f .gitmodules ]; then
before=$(git submodule status)
${raw(track_submodules ? '' : `if printf '%s\\n' "$before" | grep -q '^[^ ]'; then`)}
run "Failed to sync submodules" git submodule sync
run "Failed to init/update submodules" git submodule update --init --recursive ${options}
[ "$before" = "$(git submodule status)" ] || submodules=1
${raw(track_submodules ? '' : 'fi')}
fi`;
};

const archiving = ({ archive_prefix }: GitRequest, archive: string): string => sh`archive=${archive}
new=$(mktemp -- "$archive.XXXXXX") || exit
trap 'rm -f -- "$new"' EXIT
make() { ${raw(writeArchive(archive, archive_prefix))} >"$new"; }
run "Failed to perform archive operation" make
cmp -s -- "$new" "$archive" || { chmod =rw "$new" && mv -f -- "$new" "$archive" && archived=1 || exit; }`;

/** Moves a repository out of its checkout. */
const relocate = ({ gitDirectory }: LocalRepository, to: string): string => sh`kept=${to}
[ ! -e "$kept" ] || run "Separate-git-dir path $kept already exists." false
run "Unable to move git dir." mv -- ${gitDirectory} "$kept"
printf 'gitdir: %s' "$kept" >"$dest/.git"`;

/** What is to be done before the wanted version is checked out. */
export interface GitPlan {
  readonly relocates: boolean;
  /** Whether the remote's versions are wanted. */
  readonly updates: boolean;
  readonly isUrlNew: boolean;
}

/** Prints the commit that it leaves, and whether submodules and the archive have changed. */
export const gitScript = (order: GitRequest, seen: Checkout, { relocates, updates, isUrlNew }: GitPlan): string => {
  const { local, remote = new Map(), archive } = seen;
  const kind = kindOf(order.version, remote);
  const get = local === undefined ? clone(order, seen, kind) : updates ? update(order, local, kind, isUrlNew) : 'cd "$dest" || exit';
  const checksOut = !order.bare && (updates || local === undefined);
  return [
    typeof order.umask === 'string' ? sh`umask ${order.umask.replace('0o', '')}` : '',
    reachRemote(order),
    sh`dest=${seen.path} remote=${order.remote} version=${order.version} submodules= archived=`,
    RUN,
    relocates && local !== undefined && seen.separateDirectory !== undefined ? relocate(local, seen.separateDirectory) : '',
    get,
    checksOut ? switchVersion(order, kind) : '',
    order.verify_commit && (checksOut || local === undefined) ? verify(order) : '',
    order.recursive && checksOut ? submodules(order) : '',
    archive === undefined ? '' : archiving(order, archive.path),
    `printf '%s\n' "$(git rev-parse HEAD)" "$submodules" "$archived"`,
  ].join('\n');
};
