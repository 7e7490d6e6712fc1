import * as z from 'zod';
import { parseJson } from '../../model/json.ts';
import { parsePeers } from '../etcd/responses.ts';
import type { Component, EtcdStatus, ProbeResult } from './state.ts';

const KINDS: readonly Component['kind'][] = ['unit', 'container', 'pod'];

/** POST /v3/maintenance/status. The gateway leaves out empty fields. */
const etcdStatus = z.object({
  header: z.object({ cluster_id: z.string().default(''), member_id: z.string().default('') }).prefault({}),
  version: z.string(),
  leader: z.string().default('0'),
  isLearner: z.boolean().default(false),
  errors: z.array(z.string()).default([]),
});
const apiVersion = z.object({ gitVersion: z.string() });

/** Parses the output of playbooks/roles/status/files/probe.sh: lines of a key and its value, in any order. */
export const parseProbe = (output: string): ProbeResult => {
  const lines = Map.groupBy(output.split(/\r?\n/), line => line.split(' ', 1)[0]);
  const all = (key: string): readonly string[] => (lines.get(key) ?? []).map(line => line.slice(key.length).trim());
  const one = (key: string): string => all(key)[0] ?? '';
  const successBody = (key: string): string => (responseOf(one(key))?.status === 200 ? one(key).slice('200 '.length) : '');
  const [usedPercent, mount] = one('disk').split(' ');
  const ready = responseOf(one('ready'));
  return {
    unprivilegedUser: all('user')[0],
    lacksCurl: lines.has('curl-missing'),
    isDockerUnresponsive: lines.has('docker-unresponsive'),
    holdsVip: lines.has('has-vip'),
    disk: mount === undefined ? undefined : { mount, usedPercent: Number(usedPercent) },
    components: all('component').flatMap(parseComponent),
    etcd: parseEtcdStatus(successBody('etcd')),
    isEtcdDataMissing: lines.has('etcd-data-missing'),
    etcdMembers: parsePeers(successBody('members')) ?? [],
    respondingEtcdUrls: all('peer').flatMap(line => {
      const [url = '', status = ''] = line.split(' ');
      return responseOf(status) === undefined ? [] : [url];
    }),
    apiServer: ready && { readyStatus: ready.status, failedChecks: ready.body.match(/(?<=\[-\])\S+/g) ?? [] },
    apiServerVersion: apiVersion.safeParse(parseJson(successBody('version'))).data?.gitVersion.replace(/^v/, ''),
  };
};

/** `STATUS BODY`. curl prints the status 000 if there was no response. */
const responseOf = (text: string): { readonly status: number; readonly body: string } | undefined =>
  /^[1-9]\d\d\b/.test(text) ? { status: Number(text.slice(0, 3)), body: text.slice(4) } : undefined;

const parseComponent = (line: string): readonly Component[] => {
  const [name = '', kindName, state = '', restarts, uptime] = line.split(' ');
  const kind = KINDS.find(one => one === kindName);
  return kind === undefined ? [] : [{ name, kind, state, restarts: Number(restarts), uptimeSeconds: Number(uptime) }];
};

const parseEtcdStatus = (body: string): EtcdStatus | undefined => {
  const status = etcdStatus.safeParse(parseJson(body)).data;
  if (status === undefined) return undefined;
  const alarms = [...status.errors.join('\n').matchAll(/memberID:(\d+)\s+alarm:([A-Z]+)/g)];
  return {
    version: status.version,
    clusterId: status.header.cluster_id,
    memberId: status.header.member_id,
    leaderId: status.leader === '0' ? undefined : status.leader,
    isLearner: status.isLearner,
    alarms: alarms.map(([, memberId = '', alarm = '']) => ({ memberId, alarm })),
  };
};
