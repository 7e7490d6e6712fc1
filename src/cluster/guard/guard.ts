import { parseJson } from '../../model/json.ts';

/**
 * Something that must stay up as a whole: an act that takes a healthy part of it down needs a permit. What a guard asks, it asks when the act is due; nothing of it is ever looked at ahead.
 *
 * The rule of all guards: an act is let through on proof. What cannot be seen is a refusal that says what was not seen, and how to show it.
 */
export interface Guard {
  readonly name: string;
  /** The group it watches where nothing says otherwise. */
  readonly group: string;
  /** Only one host holds its permit at a time, whichever run asks, and runs on alone with it. */
  readonly exclusive: boolean;
  /** May this host be taken down now? `group` holds its peers. `doubted`: parts that an act may still take down, whatever they answer. */
  assess(host: string, group: string, ask: GuardClient, doubted?: ReadonlySet<string>): Promise<Verdict>;
  /** May the host's part become what this image has? Asked where an act replaces a container. */
  accepts?(host: string, group: string, ask: GuardClient, image: string): Promise<Refused | undefined>;
  /** The permit is granted: what only this host does is given to another one before it goes down. Says why not, where everything is as it was. */
  handOver?(host: string, group: string, ask: GuardClient): Promise<HandOverDelay | void>;
  /** Is the host up again, and what it is a part of as well as it was when the permit was granted? Asked until it is, or time is up. */
  health(host: string, group: string, ask: GuardClient, before: Granted): Promise<Health>;
  /** It is: what was handed over may come back. A courtesy, too. */
  takeBack?(host: string, group: string, ask: GuardClient): Promise<void>;
  /** Set where actions that are not known to be harmless are paced. */
  readonly component?: Component;
}

/** The program that each member of a group runs. */
export interface Component {
  readonly program: string;
  /** What messages call it: `etcd`, `the API server`. */
  readonly title: string;
  /** Undefined on proof that it does not run on the host. */
  inspect(host: string, group: string, ask: GuardClient): Promise<Inspection | undefined>;
}
/** From worst to best. `unknown`: it runs, and its health cannot be seen. `reachable`: it is healthy, and another member's host can connect to it. */
export const CONDITIONS = ['failing', 'unknown', 'healthy', 'reachable'] as const;
export interface Inspection {
  readonly condition: (typeof CONDITIONS)[number];
  /** Other members that are not healthy. */
  readonly down: readonly string[];
  readonly peers?: Peers;
  /** One round trip that confirms the condition. False means: inspect again. */
  readonly confirm?: () => Promise<boolean>;
}

/** Proof that the whole survives without this host. */
export interface Granted {
  readonly permit: 'granted';
  /** Other parts that were down then: they are no reason to wait afterwards. */
  readonly down: readonly string[];
  /** The host served nobody then, so nobody waits until it does. */
  readonly idle?: boolean | undefined;
  /** Where runs meet that want the same permit. */
  readonly peers?: Peers;
}
/**
 * Where runs meet that want the same permit. It is held by the run whose claim lies on more than half of the registered parts' hosts: no two runs can
 * have that at once, whatever their inventories say.
 */
export interface Peers {
  /** What the whole calls the part on the host that is to go down. */
  readonly own: string;
  /** Registered parts by that name, and the host of the inventory that carries each, where one does. */
  readonly hosts: ReadonlyMap<string, string | undefined>;
}
export interface Refused {
  readonly permit: 'refused';
  readonly why: string;
  readonly hint: string;
  /** Another run may be at work on what is down, and is waited for. */
  readonly peers?: Peers;
}
/** `not needed`: proven to be down already, or never there. */
export type FinalVerdict = { readonly permit: 'not needed' } | Granted | Refused;
export type Verdict =
  | FinalVerdict
  /** It may be passing (an election): asked again for a while, then `otherwise` holds. */
  | { readonly permit: 'unsettled'; readonly why: string; readonly otherwise: FinalVerdict };
/** The host must stay up for now: tried again for a while, then `otherwise` holds. */
export interface HandOverDelay {
  readonly why: string;
  readonly otherwise: 'go on' | Refused;
}
export interface Health {
  readonly healthy: boolean;
  /** What is still missing. */
  readonly why: string;
}

/** How a guard looks and speaks: from the hosts themselves, over their SSH connections, so that they need no tool and the controller no route. */
export interface GuardClient {
  hostsOf(group: string): readonly string[];
  /** A variable of a host, templated; undefined when it is not defined. */
  variable(host: string, name: string): string | undefined;
  http(from: string, question: Question): Promise<Reply>;
  /** What a host shows of a program, whatever its ports answer. `running` is faster: it leaves `returning`, `stopped` and `pods` empty. */
  view(host: string, program: string, only?: 'running'): Promise<HostView | NoView>;
  /** False also where the host cannot be reached. */
  hasFiles(host: string, paths: readonly string[]): Promise<boolean>;
  /** Has any run a claim on a host? */
  isClaimed(host: string, permit: string): Promise<boolean>;
  /** Lays this run's claim on a host, and tells of others'; undefined where the host cannot be reached. */
  claim(host: string, permit: string, acting: string): Promise<Claims | undefined>;
  /** Takes it away again, and those of dead runs whose acts have ended on these parts' hosts. */
  unclaim(host: string, permit: string, ended: readonly string[]): Promise<void>;
}

export interface Question {
  readonly url: string;
  /** An https server proves itself by the login's CA; without a login it does not matter who it is. */
  readonly login?: Login | undefined;
  /** Sent as JSON in a POST; fields as a form, in their order. */
  readonly body?: object;
  readonly form?: readonly (readonly [string, string])[];
}
/** PEM files on the host that asks. */
export interface Login {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}
/** `refused`: nothing listens. `silent`: no answer in time, or none that makes sense: it may be well. */
export type Reply = { readonly status: number; readonly body: string } | { readonly status: 'refused' | 'silent'; readonly why: string };

export interface HostView {
  readonly processes: readonly Process[];
  /** TCP ports on which something listens. */
  readonly ports: ReadonlySet<number>;
  /** The host's own addresses. */
  readonly addresses: ReadonlySet<string>;
  /** What will start the program again by itself: a container that restarts, a unit, a static pod; or may, as its manager does not answer. */
  readonly returning: readonly string[];
  /** What has run it, and will when told to: a stopped container, a unit. */
  readonly stopped: readonly string[];
  /** Does anything run that a kubelet has started? */
  readonly pods: boolean;
}
/** Why a host could not be inspected, and what to do about it. */
export interface NoView {
  readonly cause: string;
  readonly hint: string;
}
export const viewIn = (result: HostView | NoView): HostView | undefined => ('cause' in result ? undefined : result);

export interface Process {
  readonly pid: number;
  /** With the program's own name first. */
  readonly words: readonly string[];
  /** Variables named for the program: `ETCD_…`. */
  readonly environment: ReadonlyMap<string, string>;
  /** The text of the file that `--config-file` names. */
  readonly config: string;
  /** The database that it has open is in no folder any more: it works until it ends, and then has nothing. */
  readonly hasLostData?: boolean;
  /** TCP ports on which something listens in its network namespace. */
  readonly ports?: ReadonlySet<number>;
  /** That database, as the process names it. */
  readonly database?: string;
  /** What its flags, variables and configuration file name, and its data directory, as paths of the host. */
  readonly hostPaths?: readonly string[];
}

/** What runs have written on a host: who they are, and on which host they act. */
export interface Claims {
  /** This run's own was there already. */
  readonly isKept: boolean;
  /** Of other runs that are at work, also where an act goes on that nobody waits for any more. */
  readonly live: readonly Claim[];
  /** Of runs that are gone from this host. */
  readonly dead: readonly Claim[];
}
export interface Claim {
  readonly by: string;
  readonly acting: string;
}

/** What a reply says as JSON; undefined where it is none. */
export const jsonOf = (reply: Reply): unknown => (typeof reply.status === 'string' ? undefined : parseJson(reply.body));
