import { parseJson } from '../../model/json.ts';

/**
 * Protects a clustered service: an operation that stops a healthy member needs a permit. A guard probes the cluster when the operation
 * is due, never during look-ahead.
 *
 * Guards fail closed: an operation is permitted only on proof. Missing evidence is a refusal that names what is missing and how to get it.
 */
export interface Guard {
  readonly name: string;
  /** The inventory group that it protects by default. */
  readonly group: string;
  /** Only one host holds the permit at a time, across all runs, and that host runs ahead of the others. */
  readonly exclusive: boolean;
  /** Whether this host's member may be stopped now. `doubted`: members that count as down because another run may be stopping them. */
  assess(host: string, group: string, ask: GuardClient, doubted?: ReadonlySet<string>): Promise<Verdict>;
  /** Checks the new image when an operation replaces the member's container. */
  accepts?(host: string, group: string, ask: GuardClient, image: string): Promise<Refused | undefined>;
  /** Moves leadership or traffic to another member once the permit is granted. Returns the reason if it could not, and changed nothing. */
  handOver?(host: string, group: string, ask: GuardClient): Promise<HandOverDelay | void>;
  /** Whether the member is back, and the cluster as healthy as when the permit was granted. Polled until true or until the timeout. */
  health(host: string, group: string, ask: GuardClient, before: Granted): Promise<Health>;
  /** Reverses `handOver` once the member is healthy. Best effort. */
  takeBack?(host: string, group: string, ask: GuardClient): Promise<void>;
  /** Set where actions that are not known to be harmless are paced. */
  readonly component?: Component;
}

/** The program that each member of a group runs. */
export interface Component {
  readonly program: string;
  /** Its name in messages: `etcd`, `the API server`. */
  readonly title: string;
  /** Undefined on proof that it does not run on the host. */
  inspect(host: string, group: string, ask: GuardClient): Promise<Inspection | undefined>;
}
/** From worst to best. `unknown`: running, but its health cannot be probed. `reachable`: healthy, and reachable from a peer's host. */
export const CONDITIONS = ['failing', 'unknown', 'healthy', 'reachable'] as const;
export interface Inspection {
  readonly condition: (typeof CONDITIONS)[number];
  /** Other members that are not healthy. */
  readonly down: readonly string[];
  readonly peers?: Peers;
  /** One round trip that confirms the condition. False means: inspect again. */
  readonly confirm?: () => Promise<boolean>;
}

/** Proof that the cluster survives without this host. */
export interface Granted {
  readonly permit: 'granted';
  /** Other members that were already down. The health check afterward does not wait for them. */
  readonly down: readonly string[];
  /** The member was not in service, so the health check afterward does not wait for it. */
  readonly idle?: boolean | undefined;
  /** The hosts to lock. */
  readonly peers?: Peers;
}
/**
 * The hosts on which runs compete for a permit. A run holds the permit if it has locked a majority of the registered members' hosts, which
 * no two runs can do at once, even with different inventories.
 */
export interface Peers {
  /** The name of the member that is to be stopped. */
  readonly own: string;
  /** The registered members by name, each with its inventory host if it has one. */
  readonly hosts: ReadonlyMap<string, string | undefined>;
}
export interface Refused {
  readonly permit: 'refused';
  readonly why: string;
  readonly hint: string;
  /** The hosts to lock, in order to wait for another run that may be repairing the members that are down. */
  readonly peers?: Peers;
}
/** `not needed`: the member is proven to be stopped already, or is not installed. */
export type FinalVerdict = { readonly permit: 'not needed' } | Granted | Refused;
export type Verdict =
  | FinalVerdict
  /** The state may be transient, such as an election: the guard is asked again for a while, and then `otherwise` applies. */
  | { readonly permit: 'unsettled'; readonly why: string; readonly otherwise: FinalVerdict };
/** The handover failed: it is retried for a while, and then `otherwise` applies. */
export interface HandOverDelay {
  readonly why: string;
  readonly otherwise: 'go on' | Refused;
}
export interface Health {
  readonly healthy: boolean;
  /** Why it is not healthy yet. */
  readonly why: string;
}

/** A guard's access to the hosts. Requests go through SSH, so hosts need no extra tools and the controller needs no route to the APIs. */
export interface GuardClient {
  hostsOf(group: string): readonly string[];
  /** A variable of a host, templated; undefined when it is not defined. */
  variable(host: string, name: string): string | undefined;
  http(from: string, question: Question): Promise<Reply>;
  /** Inspects a program's processes and ports. `running` is faster: it leaves `returning`, `stopped` and `pods` empty. */
  view(host: string, program: string, only?: 'running'): Promise<HostView | NoView>;
  /** Also false if the host is unreachable. */
  hasFiles(host: string, paths: readonly string[]): Promise<boolean>;
  /** Whether any run has a lock on the host. */
  isLocked(host: string, permit: string): Promise<boolean>;
  /** Takes this run's lock on a host, and returns the locks of other runs; undefined if the host is unreachable. */
  lock(host: string, permit: string, acting: string): Promise<Locks | undefined>;
  /** Releases this run's lock, and removes the locks of dead runs whose operations on the `ended` members are over. */
  unlock(host: string, permit: string, ended: readonly string[]): Promise<void>;
}

export interface Question {
  readonly url: string;
  /** The client certificate, and the CA that verifies the server. Without it, the server is not verified. */
  readonly login?: Login | undefined;
  /** `body` is sent as JSON and `form` as ordered form fields, both by POST. */
  readonly body?: object;
  readonly form?: readonly (readonly [string, string])[];
}
/** Paths of PEM files on the host that sends the request. */
export interface Login {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}
/** `refused`: nothing listens. `silent`: a timeout or an invalid response; the server may still be healthy. */
export type Reply = { readonly status: number; readonly body: string } | { readonly status: 'refused' | 'silent'; readonly why: string };

export interface HostView {
  readonly processes: readonly Process[];
  /** TCP ports on which something listens. */
  readonly ports: ReadonlySet<number>;
  /** The host's own addresses. */
  readonly addresses: ReadonlySet<string>;
  /** What will restart the program automatically: a restart policy, a unit, a static pod, or a manager that does not respond. */
  readonly returning: readonly string[];
  /** Stopped containers and units that run the program when they are started. */
  readonly stopped: readonly string[];
  /** Whether any container that a kubelet started is running. */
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
  /** The command line, starting with the program. */
  readonly words: readonly string[];
  /** Environment variables with the program's prefix, such as `ETCD_…`. */
  readonly environment: ReadonlyMap<string, string>;
  /** The text of the file that `--config-file` names. */
  readonly config: string;
  /** Its open database file was deleted: the process keeps working, and loses the data when it exits. */
  readonly hasLostData?: boolean;
  /** TCP ports on which something listens in its network namespace. */
  readonly ports?: ReadonlySet<number>;
  /** The path of the database in the process's mount namespace. */
  readonly database?: string;
  /** The host paths of its data directory and of the files in its flags, environment and configuration. */
  readonly hostPaths?: readonly string[];
}

/** The locks on a host. Each identifies a run and the member that the run is changing. */
export interface Locks {
  /** This run already had its lock. */
  readonly isKept: boolean;
  /** Locks of other active runs, including killed runs whose command is still running. */
  readonly live: readonly Lock[];
  /** Locks of runs that have no process left on this host. */
  readonly dead: readonly Lock[];
}
export interface Lock {
  readonly by: string;
  readonly acting: string;
}

/** The JSON body of a reply; undefined if it has none. */
export const jsonOf = (reply: Reply): unknown => (typeof reply.status === 'string' ? undefined : parseJson(reply.body));
