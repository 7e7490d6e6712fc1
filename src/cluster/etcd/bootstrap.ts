import { quorumOf } from './quorum.ts';

/** A member as the peer port's /members lists it. */
export interface PeerEntry {
  readonly name: string;
  /** Whether it has published client URLs. A member does that when it first starts, and its peers keep them. */
  readonly hasRun: boolean;
}

export interface PartialCluster {
  /** The hosts of [etcds]. */
  readonly members: readonly string[];
  /** The hosts that have data, each with the members it lists, or undefined if its etcd does not respond. */
  readonly withData: ReadonlyMap<string, readonly PeerEntry[] | undefined>;
  readonly dataDirectory: string;
  readonly startCommand: string;
}

/**
 * Why the members without data must not be bootstrapped while others have data. Undefined only after an interrupted bootstrap: every member
 * without data is registered and has never run. An empty member that has run before could form a second cluster, or vote twice.
 */
export const whyNotResumeBootstrap = ({ members, withData, dataDirectory, startCommand }: PartialCluster): string | undefined => {
  const holders = [...withData.keys()];
  const empty = members.filter(host => !withData.has(host));
  const problem = `${empty.join(', ')} has no data in ${dataDirectory} while ${holders.join(', ')} has`;
  const unresponsive = holders.filter(host => withData.get(host) === undefined);
  if (unresponsive.length > 0)
    return (
      `${problem}, and etcd on ${unresponsive.join(', ')} does not respond, so a lost disk cannot be ruled out. ` +
      `Start etcd there (${startCommand}), then run again.`
    );

  const entries = [...withData.values()].flatMap(listed => listed ?? []);
  const refusal = (remedy: string): string => `${problem}: starting it could bootstrap a second cluster. ${remedy}`;
  if (empty.some(host => !entries.some(({ name }) => name === host))) return refusal('It is not a member yet: add it with scale-out.yaml.');
  if (!entries.some(({ name, hasRun }) => hasRun && empty.includes(name))) return undefined;
  return refusal(
    holders.length >= quorumOf(members.length)
      ? `To recreate it: \`kplay run etcd-replace.yaml -e member=${empty[0]}\`.`
      : 'Too many are lost for a quorum: recover their data, or restore a snapshot with `kplay run etcd-restore.yaml`.',
  );
};
