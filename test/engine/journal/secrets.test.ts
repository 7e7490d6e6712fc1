import { expect, test } from 'vitest';
import { Secrets } from '../../../src/model/secrets.ts';
import { Chance } from '../../cluster/guard/_runs.ts';

const PIECES = ['a', 'b', 'ab', '1', '12', '‹', '›', '‹#›', '\n', "'", '"', ' ', 'é', '😀'];

test('whatever is masked has no secret in it, and comes back as it was', () => {
  for (let seed = 0; seed < 500; seed++) {
    const chance = new Chance(seed);
    const text = (most: number): string => Array.from({ length: chance.below(most) }, () => chance.of(PIECES)).join('');
    const hidden = [`X${text(6)}YYY`, `X${text(3)}YYY`];
    const secrets = new Secrets();
    for (const secret of [...hidden, 123_456]) secrets.add('S', secret, chance.of(['given', 'met']));
    const value = { [text(4) + hidden[0]]: [text(9), text(4) + hidden[1] + text(4), 123_456, 7] };
    const masked = secrets.masked(value);
    expect([seed, /YYY|123456/.test(JSON.stringify(masked))]).toEqual([seed, false]);
    expect([secrets.unmasked(masked), new Secrets().unmasked(masked)]).toEqual([value, undefined]);
  }
});

test.for([
  { json: { access_token: 'hush-hush' } },
  { resources: [{ kind: 'Secret', data: { any: 'hush-hush' } }] },
  { stdout: 'postgres://app:hush-hush@db/shop' },
  { stdout: '-----BEGIN PRIVATE KEY-----\nhush-hush\n', stdout_lines: ['hush-hush'] },
])('what looks like a secret is one: %j', result => {
  const secrets = new Secrets();
  secrets.addLikely('h1', result);
  expect(JSON.stringify(secrets.masked(result))).not.toContain('hush');
});
