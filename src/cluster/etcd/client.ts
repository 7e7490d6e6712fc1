import { HttpClient, type HttpResponse, type Origin } from '../../hosts/http/client.ts';
import { KplayError } from '../../model/errors.ts';
import { parseJson } from '../../model/json.ts';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import { endpointOf } from '../../model/endpoint.ts';
import {
  parseCorruptAlarms,
  parseHealth,
  healthPath,
  type Member,
  memberList,
  QUORUM_READ,
  status,
  memberTitle,
  version,
} from './responses.ts';
import { EtcdError } from './error.ts';
import { type LoginFiles, readLogin } from './login.ts';

export type { Member } from './responses.ts';

export interface Cluster {
  readonly id: string;
  readonly members: readonly Member[];
}

const HEALTH_TIMEOUT_MS = 3_000;
const ANSWER_TIMEOUT_MS = 15_000;

/** A client of etcd's gRPC gateway, tunneled through a task's host. Fails with EtcdError. */
export class Etcd implements Disposable {
  readonly tunnel: ApiTunnel;
  readonly #endpoint: string;
  readonly #tls: Origin['tls'];
  readonly #clients = new Map<string, HttpClient>();
  #corrupt: Promise<readonly string[] | undefined> | undefined;

  private constructor(tunnel: ApiTunnel, endpoint: string, tls: Origin['tls']) {
    this.tunnel = tunnel;
    this.#endpoint = endpoint;
    this.#tls = tls;
  }

  /** Reads the TLS files on the task's host, without contacting a member. */
  static async connect(tunnel: ApiTunnel, endpoint: string, login: LoginFiles): Promise<Etcd> {
    return new Etcd(tunnel, endpoint, await readLogin(tunnel, login));
  }

  async cluster(): Promise<Cluster> {
    const { header, members } = memberList.parse(await this.#call('cluster/member/list', {}, 'list the members'));
    return { id: header.cluster_id, members };
  }
  /** The leader's id; undefined while there is none. */
  async leader(): Promise<string | undefined> {
    const { leader } = status.parse(await this.#call('maintenance/status', {}, 'get the leader'));
    return leader === '0' ? undefined : leader;
  }

  /** A voter is healthy if a linearizable read succeeds. A learner cannot serve one, so it only needs a leader. */
  async isHealthy({ id, isLearner, clientUrls }: Member): Promise<boolean> {
    const corrupt = await (this.#corrupt ??= this.#corruptMembers());
    if (corrupt?.includes(id)) return false;
    const path = healthPath(corrupt);
    const answers = await Promise.all(clientUrls.map(url => (isLearner ? this.#isAnswering(url) : this.#canRead(url, path))));
    return answers.includes(true);
  }

  /** A member's version; undefined if it does not respond. */
  async versionOf({ clientUrls }: Member): Promise<string | undefined> {
    const [url] = clientUrls;
    const answer = url === undefined ? undefined : await this.#ask(url, '/version', undefined, HEALTH_TIMEOUT_MS).catch(ignoreNoAnswer);
    return answer && version.safeParse(parseJson(answer.body)).data?.etcdserver;
  }

  async add(peerUrls: readonly string[]): Promise<void> {
    await this.#call('cluster/member/add', { peerURLs: peerUrls, isLearner: true }, 'add a learner');
  }
  async remove(member: Member): Promise<void> {
    await this.#call('cluster/member/remove', { ID: member.id }, `remove ${memberTitle(member)}`);
  }
  /** EtcdError `isEarly` while the learner is not in sync. */
  async promote(member: Member): Promise<void> {
    await this.#call('cluster/member/promote', { ID: member.id }, `promote ${memberTitle(member)}`);
  }
  /** The request must go to the current leader. */
  async moveLeader(from: Member, to: Member): Promise<void> {
    const body = { targetID: to.id };
    await this.#call('maintenance/transfer-leadership', body, `make ${memberTitle(to)} the leader`, from.clientUrls[0]);
  }

  [Symbol.dispose](): void {
    for (const client of this.#clients.values()) client[Symbol.dispose]();
  }

  /** The IDs of members with a CORRUPT alarm; undefined if the alarms cannot be read. */
  async #corruptMembers(): Promise<readonly string[] | undefined> {
    const answer = await this.#ask(this.#endpoint, '/v3/maintenance/alarm', {}, HEALTH_TIMEOUT_MS).catch(ignoreNoAnswer);
    return answer?.status === 200 ? parseCorruptAlarms(answer.body) : undefined;
  }
  async #canRead(url: string, path: string): Promise<boolean> {
    const answer = await this.#ask(url, path, undefined, HEALTH_TIMEOUT_MS).catch(ignoreNoAnswer);
    const said = answer && parseHealth(answer.body);
    if (said !== 'unsure') return said === 'reads';
    return (await this.#ask(url, QUORUM_READ.path, QUORUM_READ.body, HEALTH_TIMEOUT_MS).catch(ignoreNoAnswer))?.status === 200;
  }
  async #isAnswering(url: string): Promise<boolean> {
    return (await this.#ask(url, '/v3/maintenance/status', {}, HEALTH_TIMEOUT_MS).catch(ignoreNoAnswer))?.status === 200;
  }

  async #call(path: string, body: object, what: string, url = this.#endpoint): Promise<unknown> {
    const answer = await this.#ask(url, `/v3/${path}`, body, ANSWER_TIMEOUT_MS).catch((error: unknown) => {
      // E_CONNECT would mark the task's host as unreachable, but only etcd is.
      if (error instanceof KplayError && error.code !== 'E_CONNECT') throw error;
      throw EtcdError.noAnswer(what, url, error);
    });
    if (answer.status !== 200) throw EtcdError.refused(what, answer.status, answer.body);
    return JSON.parse(answer.body) as unknown;
  }

  #ask(url: string, path: string, body: object | undefined, answerMs: number): Promise<HttpResponse> {
    return this.#clientOf(new URL(url)).send({
      method: body === undefined ? 'GET' : 'POST',
      path,
      ...(body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
      signal: AbortSignal.any([this.tunnel.signal, AbortSignal.timeout(answerMs)]),
    });
  }
  #clientOf(url: URL): HttpClient {
    const known = this.#clients.get(url.origin);
    if (known !== undefined) return known;
    const { host, port } = endpointOf(url);
    const origin = { host, port, ...(url.protocol === 'https:' && this.#tls && { tls: this.#tls }) };
    const client = new HttpClient(origin, () => this.tunnel.connect(host, port));
    this.#clients.set(url.origin, client);
    return client;
  }
}

/** No response means an unhealthy member. An interruption or a lost SSH connection is no evidence about the member, and is rethrown. */
const ignoreNoAnswer = (error: unknown): undefined => {
  if (error instanceof KplayError && error.code !== 'E_CONNECT') throw error;
};
