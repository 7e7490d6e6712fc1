import { KplayError } from '../../model/errors.ts';
import type { Source } from '../../model/source.ts';
import { apiserver } from './apiserver.ts';
import { takesDown } from './commands.ts';
import { etcdQuorum } from './etcd.ts';
import type { Guard } from './guard.ts';
import { nodeDrained } from './node_drained.ts';

const GUARDS: readonly Guard[] = [etcdQuorum, apiserver, nodeDrained];
export const guardNamed = (name: string): Guard | undefined => GUARDS.find(guard => guard.name === name);
export const guardNames = (): readonly string[] => GUARDS.map(({ name }) => name);

/** The guards of each group, unless kplay.config.yaml sets others. */
export const DEFAULT_GUARDS: Readonly<Record<string, string>> = { etcds: etcdQuorum.name };

/** The kubelet restarts a static pod as soon as its manifest changes. A drain does not protect against that. */
const STATIC_POD = /\/(kubernetes|agent)\/(pod-)?manifests(\/[^/]*)?$/;

/** A `guard:` keyword and its position, which identifies the guarded block. */
export interface WrittenGuard {
  readonly value: string;
  readonly at: Source;
}
/** `guard: none` declares that the tasks in its scope stop nothing. */
const NONE = 'none';
/** How long a permit is held: until the end of the task or block that has the `guard:` keyword, or of the play. */
export type Scope = WrittenGuard | 'play';
export interface RequiredPermit {
  readonly guard: Guard;
  readonly group: string;
  /** The host that may go down, by its name in the group. */
  readonly on: string;
  readonly scope: Scope;
}
export const keyOf = ({ guard, group }: Pick<RequiredPermit, 'guard' | 'group'>): string => `${guard.name} ${group}`;

/** The properties of an operation that determine which guards apply. */
export interface IntendedAct {
  readonly host: string;
  /** The host that it is delegated to. */
  readonly delegate?: string | undefined;
  readonly written: WrittenGuard | undefined;
  /** Its module may stop a service, whatever its arguments. */
  readonly disruptive: boolean;
  /** The path that it changes, if any. */
  readonly path?: string | undefined;
  /** Whether it removes that path. */
  readonly removes?: boolean;
  /** The command line that it runs, if any. */
  readonly command?: string | undefined;
  /** Set if it only writes these paths; empty for a read. */
  readonly writes?: readonly string[] | undefined;
  /** The image of the container that it creates, if any. */
  readonly image?: string | undefined;
}
export interface Groups {
  /** Guard names by group, from kplay.config.yaml. */
  readonly byGroup: ReadonlyMap<string, string>;
  /** The host's name in a group: an inventory may list one machine under several names. */
  readonly nameIn: (group: string, host: string) => string | undefined;
}

/** The permits that an operation needs, always in the same order so that two hosts cannot deadlock. */
export const requiredPermits = (intended: IntendedAct, groups: Groups): readonly RequiredPermit[] => {
  const { host, written, writes } = intended;
  const guards = written ? namedGuards(written) : impliedGuards(intended);
  // A read stops nothing. Requiring a permit could block the wait for the first member of a new cluster.
  if (writes?.length === 0) return [];
  return guards.flatMap(guard => {
    const found = membership(guard, intended, groups);
    const [group = guard.group] = groupsOf(guard, groups);
    return found ?? (written ? { guard, group, on: host, scope: written } : []);
  });
};

/** The guards whose members any operation on the host may harm, in the same order. */
export const pacingGuards = (intended: IntendedAct, groups: Groups): readonly RequiredPermit[] =>
  GUARDS.filter(({ component }) => component).flatMap(guard => membership(guard, intended, groups) ?? []);
export const isDeclaredHarmless = ({ written }: IntendedAct): boolean => written?.value === NONE;

const groupsOf = (guard: Guard, { byGroup }: Groups): readonly string[] =>
  [...byGroup].filter(([, name]) => name === guard.name).map(([group]) => group);

const membership = (guard: Guard, { host, delegate, written }: IntendedAct, groups: Groups): RequiredPermit | undefined => {
  // An explicit `guard:` applies even if the configuration has no guards for the group.
  const watched = [...groupsOf(guard, groups), ...(written && namedGuards(written).includes(guard) ? [guard.group] : [])];
  for (const machine of delegate === undefined ? [host] : [delegate, host])
    for (const group of watched) {
      const on = groups.nameIn(group, machine);
      if (on !== undefined) return { guard, group, on, scope: written ?? 'play' };
    }
  return undefined;
};

const impliedGuards = ({ disruptive, path = '', removes = false, command = '' }: IntendedAct): readonly Guard[] => {
  if (disruptive || takesDown(removes ? `rm -r ${path}` : command)) return GUARDS;
  return STATIC_POD.test(path) ? GUARDS.filter(({ exclusive }) => exclusive) : [];
};

const namedGuards = ({ value, at }: WrittenGuard): readonly Guard[] => {
  if (value === NONE) return [];
  const names = value.split(/[\s,]+/);
  for (const name of names)
    if (!guardNamed(name))
      throw new KplayError('E_SYNTAX', `unknown guard '${name}'`, { at, hint: `available guards: ${[...guardNames(), NONE].join(', ')}` });
  return GUARDS.filter(({ name }) => names.includes(name));
};
