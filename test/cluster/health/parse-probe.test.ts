import { expect, test } from 'vitest';
import { parseProbe } from '../../../src/cluster/health/parse-probe.ts';

test('64-bit member IDs keep all their digits', () => {
  const id = '17237436991929493443';
  const status = { header: { member_id: id, cluster_id: '7' }, version: '3.5.35', leader: id, errors: [`memberID:${id} alarm:NOSPACE `] };
  const lines = [
    `etcd 200 ${JSON.stringify(status)}`,
    `members 200 [{"id":${id},"name":"h1"}]`,
    'peer http://a 503 {}',
    'peer http://b 000 ',
  ];
  expect(parseProbe(lines.join('\r\n'))).toMatchObject({
    etcd: { memberId: id, leaderId: id, alarms: [{ memberId: id, alarm: 'NOSPACE' }] },
    etcdMembers: [{ id, name: 'h1' }],
    respondingEtcdUrls: ['http://a'],
  });
});

test.for([
  ['curl is missing', 'curl-missing\netcd  \nmembers  \nready  \nversion  \n'],
  ['another service has the port', 'etcd 200 <html>\nmembers 200 <html>\nready 000 \nversion 200 <html>\n'],
] as const)('nothing responds if %s', ([, output]) => {
  expect(parseProbe(output)).toMatchObject({ etcd: undefined, etcdMembers: [], apiServer: undefined, apiServerVersion: undefined });
});
