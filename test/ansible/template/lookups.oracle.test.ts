import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { lookupNames } from '../../../src/ansible/template/lookups/index.ts';
import { PythonPlugins } from '../../../src/ansible/template/plugins/python-plugins.ts';
import { repr } from '../../../src/ansible/value/repr.ts';
import { Inventory } from '../../../src/inventory/inventory.ts';
import type { Plain } from '../../../src/model/module.ts';
import { uncovered } from '../../oracle/arguments/_coverage.ts';
import { specsOf } from '../../oracle/arguments/_specs.ts';
import { oracleBin } from '../yaml/_oracle.ts';
import { CALLS, FILES, SERVER, VARS } from './_lookup-calls.ts';
import { askAnsible } from './_oracle.ts';
import { failure, plainScope, scratch, templar } from './_templar.ts';
import { oracleCore } from './_with-ansible.ts';

const fqcnOf = (name: string): string => `${['flattened', 'cartesian'].includes(name) ? 'community.general' : 'ansible.builtin'}.${name}`;

/** Python's own exceptions, and the types of Ansible's strings, are not imitated. */
const comparable = (message: string): string =>
  /Error was a <class '(?!ansible)|not iterable|must be str/.test(message)
    ? 'a Python exception'
    : message.replace(/^Ansible\w+: /, '').trim();

const serve = async (root: string): Promise<(text: string) => string> => {
  const subject = ['-subj', '/CN=test', '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', 'key.pem', '-out', 'cert.pem'];
  execFileSync('openssl', ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', ...subject], {
    cwd: root,
    stdio: 'pipe',
  });
  const server = spawn(process.execPath, ['-e', SERVER, root], { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void server.kill());
  const [web, tls] = String((await once(server.stdout, 'data'))[0]).split(' ');
  return text =>
    text
      .replaceAll(/\bROOT/g, root)
      .replaceAll('WEB', `http://127.0.0.1:${web}`)
      .replaceAll('TLS', `https://127.0.0.1:${tls}`);
};

describe.runIf(oracleBin)('built-in lookups', () => {
  test('every documented option is compared with Ansible', async () => {
    const names = [...lookupNames()];
    expect(names.filter(name => !CALLS[name])).toEqual([]);
    const specs = specsOf('lookup', names.map(fqcnOf));
    for (const name of names) {
      const options = specs.get(fqcnOf(name))!.options.filter(option => !option.name.startsWith('_'));
      const compared = CALLS[name]!.map(call => Object.fromEntries([...call.matchAll(/(?:^|, )(\w+)=/g)].map(([, key]) => [key!, true])));
      expect.soft(await uncovered(options, { compared, declines: () => false }), name).toEqual([]);
    }
  });

  test('return what Ansible returns, and fail with its messages', async () => {
    const root = scratch();
    for (const [name, text] of Object.entries(FILES)) {
      mkdirSync(dirname(join(root, name)), { recursive: true });
      writeFileSync(join(root, name), text, name.includes('latin') ? 'latin1' : 'utf8');
    }
    const placed = await serve(root);
    const env: Readonly<Record<string, string>> = { KPLAY_TEST: 'from-env', KPLAY_ROOT: root.slice(1), NETRC: join(root, 'netrc') };
    const core = oracleCore(env);
    onTestFinished(() => core.close());
    const inventory = new Inventory();
    for (const [group, hosts] of Object.entries(VARS.groups))
      for (const host of hosts) inventory.addHost(host, { group: inventory.addGroup(group).name });
    const hostNames = (patterns: readonly string[]): string[] => inventory.match(patterns).hosts.map(({ name }) => name);
    const engine = templar({ env: name => env[name], hostNames }, '2.18', { python: new PythonPlugins(core) });
    const vars = placed(JSON.stringify(VARS));
    const sources = Object.entries(CALLS).flatMap(([name, calls]) => calls.map(call => placed(`{{ [query('${name}', ${call})] }}`)));
    const theirs = askAnsible(
      oracleBin!,
      vars,
      {},
      sources.map(source => ['s', source]),
      false,
      env,
    );
    for (const [at, source] of sources.entries()) {
      const [type, text] = theirs[at]!;
      const ours = (): string => repr(engine.resolve(source, plainScope(JSON.parse(vars) as Record<string, Plain>, engine)));
      let answer: string;
      try {
        answer = ours();
      } catch {
        answer = comparable(failure(ours).message);
      }
      expect.soft(answer, source).toBe(type === null ? comparable(text) : text);
    }
  });
});
