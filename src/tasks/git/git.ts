import type { Fields } from '../../model/module.ts';
import { any, argsOf, bool, int, list, optional, path, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { archiveFormat, type Checkout, checkout, type CheckoutQuery, existingCheckout } from './checkout.ts';
import { gitError } from './git-error.ts';
import { type CheckoutPlan, planCheckout, UNREPORTED_CHANGE } from './git-plan.ts';
import { gitScript } from './git-script.ts';

const args = argsOf(() => ({
  repo: str.describe('URL of the repository, or a folder of the host.'),
  dest: optional(path).describe('Folder of the checkout. Needed unless clone is false.'),
  version: str.default('HEAD').describe('Branch, tag or commit; HEAD is the branch that is checked out, or at first the remote’s own.'),
  remote: str.default('origin').describe('Name of the remote.'),
  refspec: optional(str).describe('What else to fetch, for a commit that no branch or tag leads to.'),
  reference: optional(str).describe('A repository of the host to take objects from (git clone --reference).'),
  force: bool.default(false).describe('Discard local modifications. If false, the task fails where there are any.'),
  depth: optional(int).describe('Only so many commits of the history.'),
  clone: bool.default(true).describe('If false, only tell which commit it would be where there is no checkout yet.'),
  update: bool.default(true).describe('If false, leave a checkout that is there as it is, and do not ask the remote.'),
  verify_commit: bool.default(false).describe('The commit or tag must have a GPG signature that the host can verify.'),
  gpg_allowlist: list.default([]).describe('Fingerprints of keys that may have signed it. Empty: any that the host knows.'),
  accept_hostkey: bool.default(false).describe('Accept any host key of the server: whoever is in between can then give you anything.'),
  accept_newhostkey: bool.default(false).describe('Accept the host key of a server that the host does not know yet.'),
  key_file: optional(path).describe('Private key of the host for ssh.'),
  ssh_opts: optional(str).describe('Further options for ssh.'),
  executable: optional(path).describe('Path of git.'),
  bare: bool.default(false).describe('A repository without files checked out.'),
  recursive: bool.default(true).describe('Submodules, too.'),
  single_branch: bool.default(false).describe('Only the history of the version.'),
  track_submodules: bool.default(false).describe('Submodules at the newest commit of their branch, not at the one that is recorded.'),
  umask: any.optional().describe('Quoted octal number: the umask to work with.'),
  archive: optional(path).describe('Make an archive of the version, too: a file named .zip, .tar.gz, .tgz or .tar.'),
  archive_prefix: optional(str).describe('What the paths in the archive begin with.'),
  separate_git_dir: optional(path).describe('Where to keep the repository, if not in the checkout.'),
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

  result({ version }, { local, path: dest, separateDirectory }, { wanted, changes, updates, relocates, isUrlNew }, outputs): Fields {
    const before = local?.head ?? null;
    const [after = '', submodules, archived] = outputs?.[0]?.stdout.toString().split('\n') ?? [wanted ?? version];
    const has = (key: string): boolean => changes.some(change => change.key === key);
    if (local === undefined) return { changed: true, before, after, ...(submodules === '1' && { submodules_changed: true }) };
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
