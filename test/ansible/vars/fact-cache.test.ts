import { mkdtempSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { FactCache } from '../../../src/ansible/vars/fact-cache.ts';
import { Float, fromPlain, type Value } from '../../../src/ansible/value/value.ts';
import { VaultedText } from '../../../src/ansible/value/vaulted.ts';
import { askOracle, oracleBin } from '../yaml/_oracle.ts';

const NOW = Date.parse('2026-02-01T12:00:00Z');
const cacheIn = (folder: string, more: { readonly prefix?: string; readonly maxAgeMs?: number } = {}) => {
  const warnings: string[] = [];
  const warn = (message: string): void => void warnings.push(message);
  return {
    warnings,
    cache: new FactCache({ folder, prefix: '', maxAgeMs: 0, now: () => NOW, hasSecret: text => text.includes('hush-hush'), warn, ...more }),
  };
};
const newFolder = (): string => mkdtempSync(join(tmpdir(), 'kplay-facts-'));

test('a fact with a secret is left out whole, and gathered facts that lack one do not count as gathered', () => {
  const { cache, warnings } = cacheIn(newFolder());
  const facts = new Map<string, Value>([['module_setup', true], ['kept', 1], ['join', [new Map([['a', 'x hush-hush']])]]]); // prettier-ignore
  cache.write('h1', facts);
  cache.write('h2', new Map([...facts, ['ansible_env', new Map([['hush-hush', 1]])]]));
  expect(['h1', 'h2'].map(host => [...cache.read(host).keys()])).toEqual([['kept', 'module_setup'], ['kept']]);
  expect(warnings).toEqual([expect.stringContaining('the fact join contains a secret'), expect.stringContaining('ansible_env')]);
});

test('any facts come back as they were', () => {
  const { cache } = cacheIn(join(newFolder(), 'made/when/needed'), { prefix: 'of_' });
  fc.assert(
    fc.property(fc.dictionary(fc.string(), fc.jsonValue()), facts => {
      const values = new Map(Object.entries(facts).map(([name, value]): [string, Value] => [name, fromPlain(value as never)]));
      cache.write('h1', values);
      expect(Object.fromEntries(cache.read('h1'))).toEqual(Object.fromEntries(values));
    }),
  );
  cache.remove('h1');
  expect(cache.read('h1').size).toBe(0);
  expect(cache.read('h2').size).toBe(0);
});

test.each(['', '{"a": 1', '[1]', 'null', '\u0000\u0000\u0000'])('a damaged file is told and passed over: %j', text => {
  const folder = newFolder();
  const { cache, warnings } = cacheIn(folder);
  writeFileSync(join(folder, 'h1'), text);
  expect(cache.read('h1').size).toBe(0);
  expect(warnings).toEqual([expect.stringMatching(/^ignoring the cached facts of h1: .*h1 /)]);
  cache.write('h1', new Map([['a', 1]]));
  expect(cache.read('h1').get('a')).toBe(1);
});

test('old ones do not count', () => {
  const folder = newFolder();
  const { cache } = cacheIn(folder, { maxAgeMs: 60_000 });
  cache.write('h1', new Map([['a', 1]]));
  const found = (ageSeconds: number): number => {
    utimesSync(join(folder, 'h1'), NOW / 1000, NOW / 1000 - ageSeconds);
    return cache.read('h1').size;
  };
  expect([found(59), found(61)]).toEqual([1, 0]);
});

test('what Vault encrypted is not kept, and nothing that a host said is decrypted', () => {
  const folder = newFolder();
  const { cache } = cacheIn(folder);
  const secret = new VaultedText('$ANSIBLE_VAULT;1.1;AES256\n00', () => 'geheim');
  const forged = new Map<Value, Value>([['__ansible_vault', '$ANSIBLE_VAULT;1.1;AES256\n00']]);
  cache.write('h1', new Map<string, Value>([['a', 1], ['b', [secret]], ['c', forged]])); // prettier-ignore
  expect(readFileSync(join(folder, 'h1'), 'utf8')).not.toContain('geheim');
  expect(Object.fromEntries(cache.read('h1'))).toEqual({ a: 1, c: forged });
});

test('a folder that cannot be written is told once, and a host named like a path has no file', () => {
  const folder = newFolder();
  writeFileSync(join(folder, 'file'), '');
  const { cache, warnings } = cacheIn(join(folder, 'file/below'));
  for (const host of ['a', 'b']) cache.write(host, new Map());
  expect(warnings).toHaveLength(1);
  const other = cacheIn(folder).cache;
  other.write('../escaped', new Map());
  expect(readdirSync(folder)).toEqual(['file']);
});

/** Ansible's own plugin reads `h1`, tells what is in it, and writes that for `h2`. */
const PROGRAM = `
import json, sys
from ansible.plugins.loader import cache_loader, init_plugin_loader
from ansible import constants as C
init_plugin_loader()
cache = cache_loader.get('jsonfile', _uri=json.load(sys.stdin), _prefix='of_', _timeout=0)
facts = cache.get('h1')
cache.set('h2', facts)
print(json.dumps(facts))
`;
describe.runIf(oracleBin)('Ansible', () => {
  test('reads what kplay wrote, and writes the same bytes', () => {
    const folder = newFolder();
    const { cache } = cacheIn(folder, { prefix: 'of_' });
    const facts = new Map<string, Value>([['z', 'é\u007f "{{ x }}"'], ['a', [1, new Float(2), null, true, new Map()]], ['n', 2n ** 70n]]); // prettier-ignore
    cache.write('h1', facts);
    expect(askOracle(PROGRAM, folder)).toMatchObject({ z: 'é\u007f "{{ x }}"', a: [1, 2, null, true, {}] });
    expect(cache.read('h2')).toEqual(cache.read('h1'));
    const [ours, theirs] = ['of_h1', 'of_h2'].map(name => join(folder, name));
    expect(readFileSync(ours!, 'utf8')).toBe(readFileSync(theirs!, 'utf8'));
    expect(statSync(ours!).mode & 0o777).toBe(0o600);
  });
});
