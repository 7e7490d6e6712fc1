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

/** Guarded where nothing else is said. */
export const DEFAULT_GUARDS: Readonly<Record<string, string>> = { etcds: etcdQuorum.name };

/** A kubelet ends and starts what is described in its folder as soon as a file there is another one. No drain is about that. */
const STATIC_POD = /\/(kubernetes|agent)\/(pod-)?manifests(\/[^/]*)?$/;

/** A `guard:` as written, and where; the place tells one guarded block from another. */
export interface WrittenGuard {
  readonly value: string;
  readonly at: Source;
}
/** A `guard:` that says: what is in here takes nothing down. */
const NONE = 'none';
/** How long a permit is held: to the end of what carries the written guard, or of the play. */
export type Scope = WrittenGuard | 'play';
export interface RequiredPermit {
  readonly guard: Guard;
  readonly group: string;
  /** The host that may go down, as the group calls it. */
  readonly on: string;
  readonly scope: Scope;
}
export const keyOf = ({ guard, group }: Pick<RequiredPermit, 'guard' | 'group'>): string => `${guard.name} ${group}`;

/** An act as far as guards care before they are asked. */
export interface IntendedAct {
  readonly host: string;
  /** Where it runs, if not on its host. */
  readonly delegate?: string | undefined;
  readonly written: WrittenGuard | undefined;
  /** Its module may take a service down, whatever it is told. */
  readonly disruptive: boolean;
  /** The path that it is about, where it is about one. */
  readonly path?: string | undefined;
  /** Is that path to be gone afterwards? */
  readonly removes?: boolean;
  /** What it has a shell or the kernel run, where it does. */
  readonly command?: string | undefined;
  /** Set where it does nothing but write these paths; empty for a read. */
  readonly writes?: readonly string[] | undefined;
  /** What it makes a container of, where it does. */
  readonly image?: string | undefined;
}
export interface Groups {
  /** Guard names by group, from kplay.config.yaml. */
  readonly byGroup: ReadonlyMap<string, string>;
  /** The name by which a group has this machine: an inventory may list one machine under several. */
  readonly nameIn: (group: string, host: string) => string | undefined;
}

/** Guards that an act must ask, in an order that is the same for all, so that no two hosts wait for each other. */
export const requiredPermits = (intended: IntendedAct, groups: Groups): readonly RequiredPermit[] => {
  const { host, written, writes } = intended;
  const guards = written ? namedGuards(written) : impliedGuards(intended);
  // A read takes nothing down. Asking for it could refuse the wait for the first member of a new cluster.
  if (writes?.length === 0) return [];
  return guards.flatMap(guard => {
    const found = membership(guard, intended, groups);
    const [group = guard.group] = groupsOf(guard, groups);
    return found ?? (written ? { guard, group, on: host, scope: written } : []);
  });
};

/** The guards whose members an act may harm, whatever it is, in the same order. */
export const pacingGuards = (intended: IntendedAct, groups: Groups): readonly RequiredPermit[] =>
  GUARDS.filter(({ component }) => component).flatMap(guard => membership(guard, intended, groups) ?? []);
export const isDeclaredHarmless = ({ written }: IntendedAct): boolean => written?.value === NONE;

const groupsOf = (guard: Guard, { byGroup }: Groups): readonly string[] =>
  [...byGroup].filter(([, name]) => name === guard.name).map(([group]) => group);

const membership = (guard: Guard, { host, delegate, written }: IntendedAct, groups: Groups): RequiredPermit | undefined => {
  // What is written holds without a config, too.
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
      throw new KplayError('E_SYNTAX', `there is no guard '${name}'`, { at, hint: `guards are: ${[...guardNames(), NONE].join(', ')}` });
  return GUARDS.filter(({ name }) => names.includes(name));
};
