import * as z from 'zod';
import { parseJson } from '../../model/json.ts';

/** A member as the cluster has registered it. One that never started has no name yet, and no client URLs. */
export interface Member {
  readonly id: string;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  /** It replicates the log, and has no vote. */
  readonly isLearner: boolean;
}

/** A member that never started has no name: it is called by its peer URL. */
export const memberTitle = ({ name, id, peerUrls }: Member): string => name || peerUrls[0] || id;

/*
 * The gRPC gateway, as members from 3.4 on have it: https://etcd.io/docs/v3.5/dev-guide/api_grpc_gateway/. Numbers of 64 bits are texts there, and
 * fields that are empty are left out.
 */
const urls = z.array(z.string()).default([]);
const registered = z
  .object({ ID: z.string(), name: z.string().default(''), peerURLs: urls, clientURLs: urls, isLearner: z.boolean().default(false) })
  .transform(({ ID: id, peerURLs, clientURLs: clientUrls, ...rest }): Member => ({
    id,
    peerUrls: peerURLs.toSorted(),
    clientUrls,
    ...rest,
  }));
/** POST /v3/cluster/member/list. The header's member is the one that answers. */
export const memberList = z.object({
  header: z.object({ cluster_id: z.string().default(''), member_id: z.string().default('') }),
  members: z.array(registered),
});
/** POST /v3/maintenance/status. A member that knows no leader leaves the field out. */
export const status = z.object({ header: z.object({ member_id: z.string().default('') }).prefault({}), leader: z.string().default('0') });
const alarms = z.object({
  alarms: z.array(z.object({ memberID: z.string().default(''), alarm: z.string().default('') })).default([]),
});
/** Of POST /v3/maintenance/alarm: ids of members whose data is said to differ from the others'. Undefined where it is no such answer. */
export const parseCorruptAlarms = (text: string): readonly string[] | undefined =>
  alarms
    .safeParse(parseJson(text))
    .data?.alarms.filter(({ alarm }) => alarm === 'CORRUPT')
    .map(({ memberID }) => memberID);
export const version = z.object({ etcdserver: z.string() });

/** GET /members on a peer URL, which needs no user where etcd has users. An id is a number there, and larger than JavaScript's. */
export const parsePeers = (text: string): readonly Member[] | undefined => {
  const quoted = text.replaceAll(/"id":\s*(\d+)/g, '"ID":"$1"');
  return z.array(registered).safeParse(parseJson(quoted)).data;
};

const health = z.object({ health: z.union([z.string(), z.boolean()]).transform(String), reason: z.string().default('') });
/**
 * What GET /health says, which is a linearizable read: `reads` only from a member that agrees with a quorum. `unsure`: an alarm stands in the way of the
 * answer, or a member older than 3.5 gives no reason; then the read itself tells. Undefined where it is no such answer.
 */
export const parseHealth = (text: string): 'reads' | 'leaderless' | 'fails' | 'unsure' | undefined => {
  const said = health.safeParse(parseJson(text)).data;
  if (said === undefined) return undefined;
  if (said.health === 'true') return 'reads';
  if (said.reason === 'RAFT NO LEADER') return 'leaderless';
  return said.reason === '' || said.reason.startsWith('ALARM') ? 'unsure' : 'fails';
};
/**
 * An alarm says nothing of the quorum: NOSPACE only refuses writes, and whom CORRUPT means is told by the list of alarms (`corruptIn`), where there is one.
 */
export const healthPath = (corrupt: readonly string[] | undefined): string =>
  `/health?exclude=NOSPACE${corrupt === undefined ? '' : '&exclude=CORRUPT'}`;
/** POST: a linearizable read. Whether there is such a key does not matter. */
export const QUORUM_READ = { path: '/v3/kv/range', body: { key: Buffer.from('health').toString('base64'), keys_only: true, limit: '1' } };
