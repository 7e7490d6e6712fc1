import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { HostLines } from '../../../src/cluster/logs/host.ts';
import { inOrder, type Query, timeAt, timeOf } from '../../../src/cluster/logs/line.ts';
import { dockerLine, hostWith } from './_host.ts';

const cri = (second: number, rest: string): string => `2020-04-30T22:00:0${second}.5-05:00 ${rest}\n`;
const ODD = `<"it's" $(id) \\n>`;
const FILES = {
  'pods/prod_shop-1_u1/web/0.log': cri(2, 'stdout P lo') + cri(3, `stderr F  ${ODD}`) + cri(4, 'stdout F ng'),
  'pods/test_bare_u2/web/0.log': cri(5, 'stdout F = journal'),
  'containers/1/1-json.log': dockerLine(6, String.raw`\u003c\"it's\" $(id) `) + dockerLine(6, String.raw`\\n\u003e\n`),
};

describe.for([['dash'], ['busybox', 'sh']])('%s', ([shell = '', ...words]) => {
  test.for<readonly [Partial<Query>, readonly string[]]>([
    [{ name: 'shop' }, ['rotated', 'long', ` ${ODD}`]],
    [{ name: 'shop-1', grep: 'long' }, ['long']],
    [{ name: 'shop', since: timeOf('2020-05-01T03:00:03Z') }, [` ${ODD}`]],
    [{ name: 'web' }, ['= journal']],
    [{ namespace: 'test' }, ['= journal']],
    [{ grep: ODD, tail: 1 }, [` ${ODD}`, ODD]],
    [{ name: 'kubelet' }, ['\u001B\na']],
    [{ name: 'nobody' }, []],
  ])('%j', async ([query, messages]) => {
    const { root, PATH } = hostWith(FILES);
    writeFileSync(join(root, 'pods/prod_shop-1_u1/web/0.log.1.gz'), gzipSync(cri(1, 'stdout F rotated')));
    const run = async (script: string) => ({ rc: 0, ...spawnSync(shell, [...words, '-c', script], { env: { PATH, TZ: 'EST5' } }) });
    const host = { name: 'a', folders: { pods: join(root, 'pods'), docker: root }, run };
    const lines = new HostLines(host, { grep: '', since: timeAt(0), tail: 9, ...query }, expect.unreachable);
    expect(inOrder(await lines.history()).map(({ message }) => message)).toEqual(messages);
  });
});
