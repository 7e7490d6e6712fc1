import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { kplay } from '../../../cli/_kplay.ts';

/** kplay 87b601c5 wrote the plan and the journal in `released`. Their digests cover the playbook's path, so it has to be the same. */
const DIR = '/tmp/kplay-released';
const FIXTURES = join(import.meta.dirname, 'released');
const ENV = { XDG_STATE_HOME: join(DIR, 'state') };
const BEFORE_FAILURE = 'asked\nbob\ncarol\nlogin\n';

const write = (name: string, text = ''): void => writeFileSync(join(DIR, name), text);
const log = (): string => readFileSync(join(DIR, 'log'), 'utf8');
const remove = (): void => rmSync(DIR, { recursive: true, force: true });
beforeEach(() => {
  remove();
  cpSync(FIXTURES, DIR, { recursive: true });
});
afterEach(remove);

test('a plan of the released version runs, once', async () => {
  write('fixed');
  const apply = () => kplay(DIR, ['run', '--plan', 'site.plan'], ENV);
  expect(await apply()).toMatchObject({ code: 0, stderr: expect.stringMatching(/created\sby\san\solder\sversion/) });
  expect([(await apply()).code, log()]).toEqual([6, `${BEFORE_FAILURE}answer\nrestart\n`]);
});

test('a journal of the released version is shown, and resumed more than once', async () => {
  const journal = readdirSync(FIXTURES).find(name => name.endsWith('.ndjson'))!;
  mkdirSync(join(DIR, 'state/kplay/runs'), { recursive: true });
  cpSync(join(FIXTURES, journal), join(DIR, 'state/kplay/runs', journal));
  write('conf', 'new');
  write('log', BEFORE_FAILURE);
  expect((await kplay(DIR, ['runs', 'show'], ENV)).stdout).toContain('TASK [Create accounts]');
  expect((await kplay(DIR, ['run', '--resume'], ENV)).code).toBe(2);
  write('fixed');
  expect([(await kplay(DIR, ['run', '--resume'], ENV)).code, log()]).toEqual([0, `${BEFORE_FAILURE}answer\nrestart\n`]);
});
