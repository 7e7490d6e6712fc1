import type { Fields } from '../../model/module.ts';
import { any, argsOf, bool, int, list, nonEmpty, optional, path, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { archiveFormat, type Checkout, checkout, type CheckoutQuery, existingCheckout } from './checkout.ts';
import { gitError } from './git-error.ts';
import { type CheckoutPlan, planCheckout, UNREPORTED_CHANGE } from './git-plan.ts';
import { gitScript } from './git-script.ts';
import { kindOf } from './versions.ts';

const args = argsOf(() => ({
  repo: str.describe('URL of the repository, or a directory on the host.'),
  dest: nonEmpty(path).describe('Directory of the checkout. Required unless `clone` is false.'),
  version: str
    .default('HEAD')
    .describe("Branch, tag or commit. HEAD is the current branch, or the remote's default branch for a new clone."),
  remote: str.default('origin').describe('Name of the remote.'),
  refspec: nonEmpty(str).describe('Additional refspec to fetch, for a commit that is not reachable from any branch or tag.'),
  reference: nonEmpty(str).describe('Reference repository on the host (git clone --reference).'),
  force: bool.default(false).describe('Discard local modifications. If false, local modifications fail the task.'),
  depth: optional(int.transform(commits => commits || undefined)).describe('Create a shallow clone with this many commits.'),
  clone: bool.default(true).describe('If false, do not clone a missing checkout; only return the commit.'),
  update: bool.default(true).describe('If false, do not update an existing checkout or contact the remote.'),
  verify_commit: bool.default(false).describe('The commit or tag must have a GPG signature that the host can verify.'),
  gpg_allowlist: list.default([]).describe("Fingerprints of the trusted signing keys. Empty: any key in the host's keyring."),
  accept_hostkey: bool.default(false).describe('Accept any SSH host key of the server. This allows man-in-the-middle attacks.'),
  accept_newhostkey: bool.default(false).describe('Accept the SSH host key of a previously unknown server.'),
  key_file: nonEmpty(path).describe('Path of the SSH private key on the host.'),
  ssh_opts: optional(str).describe('Extra options for ssh.'),
  executable: nonEmpty(path).describe('Path of the git executable.'),
  bare: bool.default(false).describe('Create a bare repository.'),
  recursive: bool.default(true).describe('Include submodules.'),
  single_branch: bool.default(false).describe('Clone only the history of `version`.'),
  track_submodules: bool.default(false).describe('Update submodules to the latest commit of their branch instead of the recorded commit.'),
  umask: any.optional().describe('The umask, as a quoted octal number.'),
  archive: nonEmpty(path).describe('Also create an archive of the version at this path, ending in .zip, .tar.gz, .tgz or .tar.'),
  archive_prefix: optional(str).describe('Prefix for the paths in the archive.'),
  separate_git_dir: nonEmpty(path).describe("Directory for the repository's data, outside the checkout."),
})).superRefine((params, context) => {
  const exclusive = [
    ['separate_git_dir', 'bare'],
    ['accept_hostkey', 'accept_newhostkey'],
  ] as const;
  for (const [one, other] of exclusive)
    if (params[one] !== undefined && params[one] !== false && params[other])
      context.addIssue(`parameters are mutually exclusive: ${one}|${other}`);
  const { archive, archive_prefix, dest, clone, umask } = params;
  if (archive_prefix !== undefined && archive === undefined) context.addIssue("missing parameter(s) required by 'archive_prefix': archive");
  if (archive !== undefined && archiveFormat(archive) === undefined)
    context.addIssue(`Unable to get file extension from archive file name : ${archive}`);
  if (dest === undefined && clone) context.addIssue('the destination directory must be specified unless clone=no');
  if (umask !== undefined && umask !== null && (typeof umask !== 'string' || !/^(0o)?[0-7]+$/.test(umask)))
    context.addIssue('umask must be defined as a quoted octal integer');
});

const NOT_SHALLOW = 'Ignoring depth argument. Shallow clones are only available for HEAD, branches, tags or in combination with refspec.';

/** ansible.builtin.git. */
export const git = defineModule<Checkout, CheckoutPlan>()({
  name: 'git',
  summary: 'Check out a version of a git repository.',
  args,
  aliases: { name: 'repo', gpg_whitelist: 'gpg_allowlist' },
  reach: 'host',
  nonDisruptive: [UNREPORTED_CHANGE],
  observe: params => ({
    kind: params.update ? checkout : existingCheckout,
    subject: JSON.stringify(params satisfies CheckoutQuery),
  }),
  analyze: (params, seen, { check }) => planCheckout(params, seen, check),
  act: (params, seen, plan) => [
    {
      script: gitScript(params, seen, plan),
      explain: ({ rc, stderr }) => {
        const [what = '', ...said] = stderr.toString().split('\n');
        return gitError(what, said.join('\n'), rc);
      },
    },
  ],

  result(
    { version, depth, refspec },
    { local, remote = new Map(), path: dest, separateDirectory },
    { wanted, changes, updates, relocates, isUrlNew },
    outputs,
  ): Fields {
    const before = local?.head ?? null;
    const [after = '', submodules, archived] = outputs?.[0]?.stdout.toString().split('\n') ?? [wanted ?? version];
    const has = (key: string): boolean => changes.some(change => change.key === key);
    const isDeep = outputs !== undefined && depth !== undefined && refspec === undefined && kindOf(version, remote) === 'commit';
    if (local === undefined)
      return {
        changed: true,
        before,
        after,
        ...(submodules === '1' && { submodules_changed: true }),
        ...(isDeep && { warnings: [NOT_SHALLOW] }),
      };
    const moved = outputs !== undefined && relocates && { git_dir_before: local.gitDirectory, git_dir_now: separateDirectory ?? '' };
    if (!updates) return { changed: changes.length > 0, before, after: before, ...moved };
    const now = outputs === undefined && !has('commit') ? local.head : after;
    return {
      changed:
        before !== now ||
        archived === '1' ||
        submodules === '1' ||
        ['local modifications', 'remote_url', 'submodules', 'git_dir'].some(has),
      before,
      after: now,
      remote_url_changed: isUrlNew,
      ...(submodules === '1' && { submodules_changed: true }),
      ...(outputs !== undefined && has('local modifications') && { msg: `Local modifications exist in the destination: ${dest}` }),
      ...moved,
    };
  },
});
