import { hash } from 'node:crypto';
import { posix } from 'node:path';
import type * as z from 'zod';
import type { Change, Fields, Step } from '../../model/module.ts';
import { bytesFromText, textFromBytes } from '../../model/text/bytes-as-text.ts';
import { content } from '../../hosts/probes/content.ts';
import { CRONTAB, crontab } from '../../hosts/probes/crontab.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, choice, nonEmpty, optional, path, str } from '../arguments/args.ts';
import {
  type Crontab,
  jobNames,
  readCrontab,
  renderCrontab,
  variableNames,
  withJob,
  withoutHeader,
  withoutJob,
  withoutVariable,
  withVariable,
} from './crontab.ts';
import { defineModule } from '../arguments/define.ts';
import { writeTextFile } from '../files/atomic-write.ts';
import { type Precondition, printsDigest, removeFile, requireUnchanged, unchangedFile } from '../files/precondition.ts';

const when = (what: string) => str.default('*').describe(`${what}, in crontab(5) syntax.`);
const args = argsOf(() => ({
  name: str.describe('Name of the job, stored in a `#Ansible: NAME` comment above it. With `env`, the name of the variable.'),
  job: optional(str).describe('The command, or with `env` the value of the variable. Required with state present.'),
  state: choice('present', 'absent').default('present').describe('Desired state.'),
  user: nonEmpty(str).describe('Owner of the crontab; defaults to the remote user. With `cron_file`, the user that runs the job.'),
  cron_file: nonEmpty(path).describe("File to edit instead of a user's crontab, relative to /etc/cron.d."),
  minute: when('Minute'),
  hour: when('Hour'),
  day: when('Day of the month'),
  month: when('Month'),
  weekday: when('Day of the week'),
  special_time: optional(choice('reboot', 'yearly', 'annually', 'monthly', 'weekly', 'daily', 'hourly')).describe(
    'Special schedule to use instead of the time fields.',
  ),
  disabled: bool.default(false).describe('Comment out the job.'),
  env: bool.default(false).describe('Manage an environment variable instead of a job. New variables are added at the top.'),
  insertafter: nonEmpty(str).describe('Insert the variable after this variable.'),
  insertbefore: nonEmpty(str).describe('Insert the variable before this variable.'),
  backup: bool.default(false).describe('Back up the previous crontab to a temporary file.'),
})).superRefine((params, context) => {
  const { minute, hour, day, month, weekday, special_time, cron_file, user, job, name, env, insertafter, insertbefore } = params;
  if (insertafter !== undefined && insertbefore !== undefined)
    context.addIssue('parameters are mutually exclusive: insertafter|insertbefore');
  if (cron_file === '/etc/crontab') context.addIssue('Will not manage /etc/crontab via cron_file, see documentation.');
  if (special_time !== undefined && [minute, hour, day, month, weekday].some(field => field !== '*'))
    context.addIssue('You must specify time and date fields or special time.');
  if (env && name.includes(' ')) context.addIssue('Invalid name for environment variable');
  if (params.state === 'absent') return;
  if (cron_file !== undefined && user === undefined) context.addIssue('To use cron_file=... parameter you must specify user=... as well');
  if (job === undefined) context.addIssue("You must specify 'job' to install a new cron job or variable");
  if (!env && (insertafter ?? insertbefore) !== undefined)
    context.addIssue('Insertafter and insertbefore parameters are valid only with env=yes');
});
type Args = z.output<typeof args>;
/** Of a crontab its text, of a cron_file the others. */
interface Seen {
  readonly tab: Buffer | undefined;
  readonly at: Stat | undefined;
  readonly bytes: Buffer | undefined;
}

const fileOf = ({ cron_file }: Args): string | undefined =>
  cron_file === undefined || /^[/~$]/.test(cron_file) ? cron_file : `/etc/cron.d/${cron_file}`;

const lineOf = (params: Args): string => {
  const { minute, hour, day, month, weekday, special_time, cron_file, user = '', job = '', disabled } = params;
  const time = special_time === undefined ? [minute, hour, day, month, weekday].join(' ') : `@${special_time}`;
  const words = [time, ...(cron_file === undefined ? [] : [user]), job.replace(/^[\r\n]+|[\r\n]+$/g, '')];
  return (disabled ? '#' : '') + words.join(' ');
};

interface Plan {
  readonly before: string;
  readonly after: Crontab;
  /** Nothing is left in the cron_file. */
  readonly remove: boolean;
  readonly changes: readonly Change[];
}
const plan = (params: Args, { tab, at, bytes }: Seen): Plan => {
  const { name, job = '', env, state, insertafter: after, insertbefore: before } = params;
  const text = tab === undefined ? textFromBytes(bytes ?? Buffer.alloc(0)) : withoutHeader(textFromBytes(tab));
  const old = readCrontab(text);
  const place = { ...(after !== undefined && { after }), ...(before !== undefined && { before }) };
  const present = (): Crontab => (env ? withVariable(old, name, job, place) : withJob(old, name, lineOf(params)));
  const next = state === 'present' ? present() : env ? withoutVariable(old, name) : withoutJob(old, name);
  const same = next.length === old.length && next.every((line, i) => line === old[i]);
  const remove = state === 'absent' && !env && params.cron_file !== undefined && !same && next.every(line => line.trim() === '');
  const isEnded = text === '' || /[\r\n]$/.test(text);
  const change = { ...(at && { path: at.path }), key: 'content', before: text, after: renderCrontab(next) };
  return { before: text, after: next, remove, changes: same && isEnded ? [] : [change] };
};

const warningsOf = ({ cron_file, job = '', env, state }: Args): readonly string[] => {
  const name = posix.basename(cron_file ?? 'none');
  return [
    ...(/^[\w-]+$/.test(name)
      ? []
      : [
          `Filename portion of cron_file ("${name}") should consist solely of upper- and lower-case letters, digits, underscores, and hyphens`,
        ]),
    ...(state === 'present' && !env && /[\r\n]/.test(job.replace(/^[\r\n]+|[\r\n]+$/g, '')) ? ['Job should not contain line breaks'] : []),
  ];
};

const unchangedCrontab = ({ user = '' }: Args, tab: Buffer): Precondition => ({
  name: user === '' ? 'the crontab' : `the crontab of ${user}`,
  test: `${CRONTAB}\n${printsDigest(sh`tab ${user} -l`, hash('sha256', tab))}`,
});

/** It checks the precondition too, so that an attempt with a conflict leaves no backup. */
const keepOld = (text: string, precondition: Precondition): Step => ({
  script: `${requireUnchanged(precondition)}
f=$(mktemp "\${TMPDIR:-/tmp}/crontab.XXXXXX") && { cat >"$f" || { rm -f "$f"; exit 1; }; } && printf %s "$f"`,
  stdin: bytesFromText(text),
});
const install = ({ user = '' }: Args, text: string, precondition: Precondition): Step => ({
  script: sh`${raw(CRONTAB)}
${raw(requireUnchanged(precondition))}
tab ${user} -`,
  stdin: bytesFromText(text),
});

/** ansible.builtin.cron: jobs and variables of crontabs and of files like those in /etc/cron.d. */
export const cron = defineModule<Seen, Plan>()({
  name: 'cron',
  summary: 'Manage cron jobs and crontab variables.',
  args,
  aliases: { value: 'job', dom: 'day', dow: 'weekday' },
  reach: 'host',
  observe: params => {
    const file = fileOf(params);
    return {
      tab: file === undefined ? { kind: crontab, subject: params.user ?? '' } : undefined,
      at: file === undefined ? undefined : { kind: stat, subject: file },
      bytes: file === undefined ? undefined : { kind: content, subject: file },
    };
  },

  analyze: plan,

  act(params, { tab, at, bytes }, { before, after, remove }) {
    const text = renderCrontab(after);
    const file = at?.realPath ?? at?.path;
    const precondition = at ? unchangedFile(at, bytes) : unchangedCrontab(params, tab!);
    const move =
      file === undefined
        ? install(params, text, precondition)
        : remove
          ? removeFile(file, precondition)
          : writeTextFile(file, bytesFromText(text), precondition, at?.target);
    return [...(params.backup ? [keepOld(renderCrontab(readCrontab(before)), precondition)] : []), move];
  },

  result(params, _seen, { after, remove }, outputs): Fields {
    const { cron_file, state, backup } = params;
    const warnings = warningsOf(params);
    if (remove) return { cron_file: cron_file ?? null, state };
    return {
      jobs: jobNames(after),
      envs: variableNames(after),
      ...(warnings.length > 0 && { warnings }),
      ...(backup && outputs !== undefined ? { backup_file: outputs[0]?.stdout.toString() ?? '' } : {}),
      ...(cron_file === undefined ? {} : { cron_file }),
    };
  },
});
