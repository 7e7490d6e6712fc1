import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Fields, Output, Step } from '../../model/module.ts';
import type { Probe } from '../../model/probe.ts';
import { type Group, groups, sshKey, type SshKey, user as account, type User } from '../../hosts/probes/user.ts';
import { failure, outputFields } from './account-results.ts';
import { createScript, dayOf, keyScript, modifyScript, passwordScript, PRELUDE, removeScript } from './accounts.ts';
import { defineModule } from '../arguments/define.ts';
import { userArgs, type UserArgs, userWarnings } from './user-args.ts';
import { stat, type Stat } from '../../hosts/probes/stat.ts';

interface Seen {
  readonly account: User | undefined;
  readonly groups: readonly Group[];
  readonly key: SshKey | undefined;
  /** Where these are written with `~` or a variable: what they are on the host. */
  readonly home: Stat | undefined;
  readonly shell: Stat | undefined;
}
/** Ansible fills in the variables and home directories of whoever runs the task. */
const expanded = (wanted: UserArgs, { home, shell }: Seen): UserArgs => ({
  ...wanted,
  ...(home && { home: home.path }),
  ...(shell && { shell: shell.path }),
});
const expansion = (subject: string | undefined): Probe<Stat> | undefined =>
  subject !== undefined && /^~|\$/.test(subject) ? { kind: stat, subject } : undefined;

const HIDDEN = 'NOT_LOGGING_PASSWORD';
const keyFile = ({ ssh_key_file, ssh_key_type }: UserArgs): string => ssh_key_file ?? `.ssh/id_${ssh_key_type}`;
const foundIn = ({ local }: UserArgs, seen: User | undefined): User | undefined => (seen?.local === false && local ? undefined : seen);

/** Looks for a gid first, as Ansible does. E_STATE if there is no such group. */
const groupNamed = (name: string, table: readonly Group[]): Group => {
  const found =
    (/^\d+$/.test(name) ? table.find(({ gid }) => gid === Number(name)) : undefined) ?? table.find(group => group.name === name);
  if (found === undefined)
    throw new KplayError('E_STATE', `Group ${name} does not exist`, { hint: 'create the group first, with the group module' });
  return found;
};
const namesOf = (names: readonly string[], table: readonly Group[]): readonly string[] =>
  [
    ...new Set(
      names
        .flatMap(name => name.split(','))
        .map(name => name.trim())
        .filter(name => name !== ''),
    ),
  ].map(name => groupNamed(name, table).name);

const groupChange = (wanted: UserArgs, table: readonly Group[]): Changes => {
  if (wanted.groups === undefined) return [];
  const before = table.filter(({ members }) => members.includes(wanted.name)).map(({ name }) => name);
  const asked = namesOf(wanted.groups, table);
  const after = [...new Set(wanted.append ? [...before, ...asked] : asked)];
  const same = before.length === after.length && after.every(name => before.includes(name));
  return same ? [] : [{ key: 'groups', before: before.toSorted(), after: after.toSorted() }];
};
const passwordChanges = (wanted: UserArgs, { password }: User): Changes => {
  const changes: Change[] = [];
  const bare = (hash: string): string => hash.replace(/^!+/, '');
  if (wanted.password !== undefined && wanted.update_password === 'always' && bare(password) !== bare(wanted.password))
    changes.push({ key: 'password', before: HIDDEN, after: HIDDEN });
  const locked = password.startsWith('!');
  if (wanted.password_lock !== undefined && wanted.password_lock !== locked)
    changes.push({ key: 'password_lock', before: locked, after: wanted.password_lock });
  return changes;
};

const fieldChanges = (wanted: UserArgs, seen: User, table: readonly Group[]): Changes => {
  const gid = wanted.group === undefined ? undefined : groupNamed(wanted.group, table).gid;
  const fields: readonly (readonly [key: string, before: string | number, after: string | number | undefined])[] = [
    ['uid', seen.uid, wanted.uid],
    ['group', seen.gid, gid],
    ['comment', seen.comment, wanted.comment],
    ['home', seen.home, wanted.home],
    ['shell', seen.shell, wanted.shell],
    ['expires', seen.expireDay, wanted.expires === undefined ? undefined : dayOf(wanted.expires)],
    ['password_expire_min', seen.minDays, wanted.password_expire_min],
    ['password_expire_max', seen.maxDays, wanted.password_expire_max],
    ['password_expire_warn', seen.warnDays, wanted.password_expire_warn],
    ['password_expire_account_disable', seen.inactiveDays, wanted.password_expire_account_disable],
  ];
  const plain = fields.flatMap(([key, before, after]) => (after === undefined || before === after ? [] : [{ key, before, after }]));
  return [...plain, ...groupChange(wanted, table), ...passwordChanges(wanted, seen)];
};

/** Home and key of an account that exists or will be created. */
const homeAndKeyChanges = (wanted: UserArgs, seen: User | undefined, key: SshKey | undefined): Changes => {
  const changes: Change[] = [];
  const staysHome = seen !== undefined && (wanted.home === undefined || wanted.home === seen.home);
  if (wanted.create_home && staysHome && !seen.homeExists) changes.push({ key: 'create_home', before: null, after: seen.home });
  const hasKey = seen !== undefined && key !== undefined && (key.privateExists || key.publicKey !== undefined);
  if (wanted.generate_ssh_key && (!hasKey || wanted.force))
    changes.push({ key: 'ssh_key', before: hasKey ? key.path : null, after: key?.path ?? keyFile(wanted) });
  return changes;
};

export const user = defineModule<Seen>()({
  name: 'user',
  summary: 'Manage user accounts.',
  args: userArgs,
  aliases: { user: 'name', createhome: 'create_home' },
  reach: 'host',
  observe: wanted => ({
    account: { kind: account, subject: wanted.name },
    groups: { kind: groups, subject: [wanted.group ?? '', ...(wanted.groups ?? [])].join(',') },
    key: wanted.generate_ssh_key ? { kind: sshKey, subject: `${wanted.name}:${keyFile(wanted)}` } : undefined,
    home: expansion(wanted.home),
    shell: expansion(wanted.shell),
  }),

  analyze(given, all, { check }) {
    const wanted = expanded(given, all);
    const { account: seen, groups: table, key } = all;
    const found = foundIn(wanted, seen);
    if (wanted.state === 'absent') return found === undefined ? [] : [{ key: 'state', before: 'present', after: 'absent' }];
    if (found !== undefined) return [...fieldChanges(wanted, found, table), ...homeAndKeyChanges(wanted, found, key)];
    // In check mode, an earlier task may be the one that would create the groups.
    if (!check) namesOf([...(wanted.group === undefined ? [] : [wanted.group]), ...(wanted.groups ?? [])], table);
    return [{ key: 'state', before: 'absent', after: 'present' }, ...homeAndKeyChanges(wanted, undefined, key)];
  },

  act(given, all, changes): readonly Step[] {
    const wanted = expanded(given, all);
    const { account: seen, groups: table } = all;
    const look = [account.script([wanted.name])];
    if (wanted.generate_ssh_key) look.push(sshKey.script([`${wanted.name}:${keyFile(wanted)}`]));
    return [changeStep(wanted, foundIn(wanted, seen), table, changes), { script: look.join('\n') }];
  },

  result(wanted, { account: seen, key }, changes, outputs) {
    const { name, state } = wanted;
    const warnings = userWarnings(wanted);
    const warned = warnings.length > 0 ? { warnings } : {};
    // In check mode, Ansible returns nothing about an account that would be created or removed.
    if (outputs === undefined && changes.some(change => change.key === 'state')) return warned;
    const [ran, look] = outputs ?? [];
    const failed = failure(name, ran);
    if (failed !== undefined) return { ...failed, ...warned, rc: ran?.rc ?? null };
    if (state === 'absent')
      return { name, state, ...warned, ...(ran && { force: wanted.force, remove: wanted.remove }), ...outputFields(ran) };
    const found = foundIn(wanted, seen);
    const after = parseAfter(wanted, look) ?? { account: found, key };
    return {
      name,
      state,
      ...warned,
      ...optionFields(wanted, found),
      ...outputFields(ran),
      ...accountFields(wanted, after.account, after.key),
    };
  },
});

/** One program: what fails ends it, and nothing is done after that. */
const changeStep = (wanted: UserArgs, found: User | undefined, table: readonly Group[], changes: Changes): Step => {
  const scriptOf = (...parts: readonly string[]): string => [PRELUDE, ...parts].join('\n');
  if (wanted.state === 'absent') return { exit: 'any', script: scriptOf(removeScript(wanted)), account: wanted.name };
  const { name, group, password, password_lock } = wanted;
  const keys = new Set(changes.map(({ key }) => key));
  const main =
    found === undefined
      ? createScript(
          wanted,
          namesOf(wanted.groups ?? [], table),
          group === undefined ? undefined : groupNamed(group, table).gid,
          table.some(other => other.name === name),
        )
      : modifyScript(wanted, found, changes);
  const pair = keys.has('ssh_key') ? [keyScript(wanted, keyFile(wanted))] : [];
  if (password === undefined || (found !== undefined && !keys.has('password')))
    return { exit: 'any', script: scriptOf(main, ...pair), account: name };
  const stdin = Buffer.from(`${name}:${password_lock === true ? '!' : ''}${password}\n`);
  return { exit: 'any', script: scriptOf(main, passwordScript, ...pair), stdin, account: name };
};

interface After {
  readonly account: User | undefined;
  readonly key: SshKey | undefined;
}
/** The second step looks again. */
const parseAfter = (wanted: UserArgs, look: Output | undefined): After | undefined => {
  if (look === undefined) return undefined;
  const { stdout } = look;
  const [found] = account.parse(stdout, [wanted.name]);
  const [key] = wanted.generate_ssh_key ? sshKey.parse(Buffer.from(stdout.toString().split('\0').slice(4).join('\0')), ['']) : [];
  return { account: found instanceof Error ? undefined : found, key: key instanceof Error ? undefined : key };
};
const optionFields = ({ append, move_home, system, create_home, password }: UserArgs, found: User | undefined): Fields => ({
  ...(found === undefined ? { system, create_home } : { append, move_home }),
  ...(password === undefined ? {} : { password: HIDDEN }),
});
const accountFields = ({ groups: asked }: UserArgs, seen: User | undefined, key: SshKey | undefined): Fields => {
  if (seen === undefined) return {};
  const { uid, gid, comment, home, shell } = seen;
  return {
    uid,
    group: gid,
    comment,
    home,
    shell,
    ...(asked === undefined ? {} : { groups: asked.join(',') }),
    ...(key === undefined ? {} : { ssh_key_file: key.path, ssh_public_key: key.publicKey ?? null, ssh_fingerprint: key.fingerprint ?? '' }),
  };
};
