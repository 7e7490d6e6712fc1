import * as z from 'zod';
import { parseJson } from '../../model/json.ts';

/** A registered member. One that has never started has no name and no client URLs. */
export interface Member {
  readonly id: string;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  /** It replicates the log, and has no vote. */
  readonly isLearner: boolean;
}

/** The member's name in messages: its peer URL if it has never started. */
export const memberTitle = ({ name, id, peerUrls }: Member): string => name || peerUrls[0] || id;

/*
 * The gRPC gateway of etcd 3.4 and later: https://etcd.io/docs/v3.5/dev-guide/api_grpc_gateway/. It encodes 64-bit numbers as strings,
 * and omits empty fields.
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
/** POST /v3/cluster/member/list. The header identifies the member that responds. */
export const memberList = z.object({
  header: z.object({ cluster_id: z.string().default(''), member_id: z.string().default('') }),
  members: z.array(registered),
});
/** POST /v3/maintenance/status. A member without a leader omits the field. */
export const status = z.object({ header: z.object({ member_id: z.string().default('') }).prefault({}), leader: z.string().default('0') });
const alarms = z.object({
  alarms: z.array(z.object({ memberID: z.string().default(''), alarm: z.string().default('') })).default([]),
});
/** The IDs of members with a CORRUPT alarm, from POST /v3/maintenance/alarm. Undefined for an invalid response. */
export const parseCorruptAlarms = (text: string): readonly string[] | undefined =>
  alarms
    .safeParse(parseJson(text))
    .data?.alarms.filter(({ alarm }) => alarm === 'CORRUPT')
    .map(({ memberID }) => memberID);
export const version = z.object({ etcdserver: z.string() });

/** GET /members on a peer URL, which needs no authentication. Its IDs are JSON numbers that exceed JavaScript's precision. */
export const parsePeers = (text: string): readonly Member[] | undefined => {
  const quoted = text.replaceAll(/"id":\s*(\d+)/g, '"ID":"$1"');
  return z.array(registered).safeParse(parseJson(quoted)).data;
};

const health = z.object({ health: z.union([z.string(), z.boolean()]).transform(String), reason: z.string().default('') });
/**
 * GET /health, which performs a linearizable read: `reads` only if the member is part of a quorum. `unsure`: an alarm masks the result, or
 * a member before 3.5 gives no reason; use QUORUM_READ then. Undefined for an invalid response.
 */
export const parseHealth = (text: string): 'reads' | 'leaderless' | 'fails' | 'unsure' | undefined => {
  const said = health.safeParse(parseJson(text)).data;
  if (said === undefined) return undefined;
  if (said.health === 'true') return 'reads';
  if (said.reason === 'RAFT NO LEADER') return 'leaderless';
  return said.reason === '' || said.reason.startsWith('ALARM') ? 'unsure' : 'fails';
};
/** Alarms do not affect quorum: NOSPACE only rejects writes, and the alarm list, if it could be read, identifies corrupt members. */
export const healthPath = (corrupt: readonly string[] | undefined): string =>
  `/health?exclude=NOSPACE${corrupt === undefined ? '' : '&exclude=CORRUPT'}`;
/** POST: a linearizable read. The key need not exist. */
export const QUORUM_READ = { path: '/v3/kv/range', body: { key: Buffer.from('health').toString('base64'), keys_only: true, limit: '1' } };
