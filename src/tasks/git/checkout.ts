import { posix } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import type { ProbeKind } from '../../model/probe.ts';
import { shellPath } from '../../hosts/shell/path.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { gitError } from './git-error.ts';
import { reachRemote, type Remote } from './remote.ts';

/** What is asked about a checkout; as JSON it is the subject of the probe. */
export interface CheckoutQuery extends Remote {
  readonly dest?: string | undefined;
  readonly remote: string;
  readonly version: string;
  readonly bare: boolean;
  readonly update: boolean;
  /** Unset: only branches and tags of the remote are of interest. */
  readonly refspec?: string | undefined;
  readonly depth?: number | undefined;
  readonly separate_git_dir?: string | undefined;
  readonly archive?: string | undefined;
  readonly archive_prefix?: string | undefined;
}

/** Commits and tags by the full names of what refers to them. `NAME^{}` is the commit of an annotated tag. */
export type Refs = ReadonlyMap<string, string>;

export interface Checkout {
  /** Absolute; empty where no directory is named. */
  readonly path: string;
  /** Of the repository, as git takes it. */
  readonly url: string;
  /** Where the repository is to be kept, if not in the directory. */
  readonly separateDirectory?: string;
  /** Unset: there is no repository in the directory. */
  readonly local?: LocalRepository;
  /** Unset: the remote was not asked. */
  readonly remote?: Refs;
  /** Unset: no archive is asked for. */
  readonly archive?: { readonly path: string; readonly isSame: boolean };
}
export interface LocalRepository {
  readonly gitDirectory: string;
  readonly head: string;
  /** Unset: HEAD is detached. */
  readonly branch: string | undefined;
  /** The branch that HEAD of the remote was when it was cloned. */
  readonly remoteBranch: string | undefined;
  /** The commit that the wanted version is here; unset where it is not known. */
  readonly wanted: string | undefined;
  readonly isModified: boolean;
  readonly hasOtherSubmodules: boolean;
  readonly remoteUrl: string;
  readonly refspecs: readonly string[];
  readonly refs: Refs;
  /** Whether the history is as long as a fetch of the wanted depth would leave it. */
  readonly hasDepth: boolean;
}

/** Where git keeps a directory's repository: the directory itself, .git in it, or what a file .git names. */
export const GIT_DIRECTORY = `gitFolder() {
  if [ -n "$bare" ]; then echo "$dest"
  elif [ -f "$dest/.git" ]; then
    kept=$(sed -n 's/^gitdir: //p' "$dest/.git")
    case $kept in /*) ;; *) kept=$dest/$kept ;; esac
    [ -d "$kept" ] || { echo "Current repo does not have a valid reference to a separate Git dir or it refers to the invalid path" >&2; return 1; }
    echo "$kept"
  else echo "$dest/.git"; fi
}`;

/** `submodule status` puts a sign before what is not as the commit has it. */
const LOOK = `say() { printf '%s\\0' "$1"; }
here() {
  cd "$dest" || exit
  say "$(git rev-parse HEAD 2>/dev/null)"
  say "$(git symbolic-ref -q HEAD)"
  say "$(git symbolic-ref -q "refs/remotes/$remote/HEAD")"
  say "$(git rev-parse -q --verify "$version^{commit}")"
  say "$([ -n "$bare" ] || git status --porcelain --untracked-files=no | head -n 1)"
  say "$([ ! -f .gitmodules ] || git submodule status | grep -v '^ ')"
  say "$(git ls-remote --get-url "$remote")"
  say "$(git config --get-all "remote.$remote.fetch")"
  say "$(git for-each-ref --format='%(objectname) %(refname)')"
  say "$([ -z "$depth" ] || hasDepth || echo no)"
} 2>/dev/null
hasDepth() {
  count=$(git rev-list --count --first-parent --max-count=$((depth + 1)) HEAD)
  [ "$count" = "$depth" ] || { [ "$count" -lt "$depth" ] && [ ! -f "$folder/shallow" ]; }
}
there() {
  said=$(git ls-remote "$repo" "$@" 2>&1); rc=$?
  say $rc
  say "$said"
}`;

const ARCHIVE_FORMATS: Readonly<Record<string, string>> = { '.zip': 'zip', '.gz': 'tar.gz', '.tar': 'tar', '.tgz': 'tgz' };
/** Undefined where the name does not say what kind of archive it is. */
export const archiveFormat = (archive: string): string | undefined => ARCHIVE_FORMATS[posix.extname(archive)];
/** Shell text that writes the archive of the wanted version to stdout. */
export const writeArchive = (archive: string, prefix: string | undefined): string =>
  sh`git archive --format ${archiveFormat(archive) ?? 'tar'} ${prefix === undefined ? [] : ['--prefix', prefix]} "$version"`;

const question = (subject: string): string => {
  const asked = JSON.parse(subject) as CheckoutQuery;
  const { dest, remote, version, bare, update, refspec, depth, separate_git_dir, archive, archive_prefix } = asked;
  return `(
${reachRemote(asked)}
dest=${dest === undefined ? '' : shellPath(dest).text}
case $dest in '' | /*) ;; *) dest=$PWD/$dest ;; esac
${sh`remote=${remote} version=${version} bare=${bare ? '1' : ''} update=${update ? '1' : ''} depth=${depth ?? ''}`}
${LOOK}
${GIT_DIRECTORY}
command -v "$program" >/dev/null || { say missing; exit 0; }
folder=$(gitFolder 2>&1) || { say broken; say "$folder"; exit 0; }
say looked
say "$dest"
say "$repo"
say ${separate_git_dir === undefined ? "''" : `"$(readlink -f ${shellPath(separate_git_dir).text})"`}
if [ -n "$dest" ] && [ -e "$folder/config" ]; then say "$folder"; (here); else say ''; update=1; fi
if [ -n "$update" ]; then ${sh`there ${refspec === undefined ? ['HEAD', 'refs/heads/*', 'refs/tags/*'] : []}`}; else say ''; fi
${
  archive === undefined
    ? ''
    : sh`archive=${raw(shellPath(archive).text)}
say "$archive"
say "$(cd "$dest" && [ -e "$archive" ] && ${raw(writeArchive(archive, archive_prefix))} 2>/dev/null | cmp -s - "$archive" && echo same)"`
}
)
printf '\\0\\n\\0'`;
};

const refsOf = (text: string): Refs =>
  new Map(
    text.split('\n').flatMap((line): [string, string][] => {
      const [, commit, name] = /^([\da-f]{40,64})\s+(\S+)$/.exec(line) ?? [];
      return commit === undefined || name === undefined ? [] : [[name, commit]];
    }),
  );

const localOf = (gitDirectory: string, fields: readonly string[]): LocalRepository => {
  const [head = '', branch = '', remoteHead = '', wanted = '', modified = '', submodules = '', remoteUrl = '', ...rest] = fields;
  const [refspecs = '', refs = '', depth = ''] = rest;
  return {
    gitDirectory,
    head,
    branch: branch.replace(/^refs\/heads\//, '') || undefined,
    remoteBranch: remoteHead.replace(/^refs\/remotes\/[^/]+\//, '') || undefined,
    wanted: wanted || undefined,
    isModified: modified !== '',
    hasOtherSubmodules: submodules !== '',
    remoteUrl,
    refspecs: refspecs.split('\n').filter(Boolean),
    refs: refsOf(refs),
    hasDepth: depth !== 'no',
  };
};
const LOCAL_FIELDS = 10;

const answer = (fields: readonly string[]): Checkout | KplayError => {
  const [state, path = '', url = '', separateDirectory = '', gitDirectory = '', ...rest] = fields;
  if (state === 'missing')
    return new KplayError('E_PROBE', 'git is not installed on the host', { hint: 'install the git package on the host first' });
  if (state === 'broken') return new KplayError('E_STATE', path);
  if (state !== 'looked') return new KplayError('E_PROBE', 'cannot inspect the checkout');
  const local = gitDirectory === '' ? undefined : localOf(gitDirectory, rest.splice(0, LOCAL_FIELDS));
  const [rc = ''] = rest.splice(0, 1);
  const said = rc === '' ? '' : (rest.shift() ?? '');
  if (rc !== '' && rc !== '0') return gitError(`cannot read ${url}`, said, Number(rc));
  const [archive, same] = rest;
  return {
    path: path === '' ? '' : posix.resolve(path),
    url,
    ...(separateDirectory !== '' && { separateDirectory }),
    ...(local && { local }),
    ...(rc !== '' && { remote: refsOf(said) }),
    ...(archive !== undefined && archive !== '' && { archive: { path: archive, isSame: same === 'same' } }),
  };
};

/** A checkout, and what its remote has. */
export const checkout: ProbeKind<Checkout> = {
  name: 'checkout',
  looksAt: 'outside',
  // URLs may hold passwords.
  secret: true,
  script: subjects => subjects.map(question).join('\n'),
  parse(stdout, subjects) {
    const answers = stdout.toString().split('\0\0\n\0');
    return subjects.map((_, i) => answer((answers[i] ?? '').split('\0')));
  },
};
/** The same where the remote is asked only if there is no checkout yet. */
export const existingCheckout: ProbeKind<Checkout> = { ...checkout, name: 'kept checkout', looksAt: 'host' };
