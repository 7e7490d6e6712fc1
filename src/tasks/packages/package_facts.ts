import { KplayError } from '../../model/errors.ts';
import type { Fields, Plain } from '../../model/module.ts';
import type { ProbeKind } from '../../model/probe.ts';
import { type ApkAnswer, apkPackages } from '../../hosts/probes/packages/apk.ts';
import { type InstalledPackage, installedPackages } from '../../hosts/probes/packages/installed-packages.ts';
import { argsOf, choice, list } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';

/** Those that Ansible reads. */
const MANAGERS = 'apk apt dnf dnf5 openbsd_pkg pacman pkg pkg5 pkg_info pkgng portage rpm yum zypper'.split(' ');
const ASKED: readonly string[] = ['apt', 'apk'];

const args = argsOf(() => ({
  manager: list
    .default(['auto'])
    .describe("Package managers to query; `auto` detects the host's. Others than apt and apk need Ansible's module."),
  strategy: choice('first', 'all').default('first').describe('Whether to stop at the first package manager that responds.'),
}));

interface Seen {
  readonly apt: AptAnswer | undefined;
  readonly apk: ApkAnswer | undefined;
}
/** Where there is no apt, another one may be asked. */
interface AptAnswer {
  readonly packages: readonly InstalledPackage[];
  readonly error?: Error;
}
const aptPackages: ProbeKind<AptAnswer> = {
  name: 'installed packages, if any',
  looksAt: 'host',
  script: subjects => installedPackages.script(subjects),
  parse: (stdout, subjects) =>
    installedPackages.parse(stdout, subjects).map(found => (found instanceof Error ? { packages: [], error: found } : { packages: found })),
};

const wantedOf = (manager: readonly string[]): readonly string[] => {
  const named = manager.map(name => name.toLowerCase());
  const unknown = named.filter(name => name !== 'auto' && !MANAGERS.includes(name));
  if (unknown.length > 0) throw new KplayError('E_ARGS', `Unsupported package managers requested: ${unknown.join(', ')}`);
  return named.includes('auto') ? [...new Set([...named.filter(name => name !== 'auto'), ...ASKED])] : named;
};

/** Which of them answer, in order, and what Ansible warns of the others. */
const answers = (manager: readonly string[], strategy: string, { apt, apk }: Seen) => {
  const warnings: string[] = [];
  const packages: Record<string, Plain> = {};
  const usable: string[] = [];
  for (const name of wantedOf(manager)) {
    const isThere = name === 'apt' ? apt?.error === undefined : name === 'apk' && apk?.rc !== undefined;
    if (!isThere && manager.includes(name))
      warnings.push(`Requested package manager ${name} was not usable by this module: Failed to find required executable "${name}"`);
    if (!isThere || (strategy === 'first' && usable.length > 0)) continue;
    usable.push(name);
    if (name === 'apk' && apk?.rc !== 0) warnings.push(`Failed to retrieve packages with apk: Unable to list packages rc=${apk?.rc} : `);
    for (const found of (name === 'apt' ? apt : apk)?.packages ?? []) packages[found.name] = [{ ...found, source: name }];
  }
  return { usable, packages, told: warnings.length > 0 ? { warnings } : {} };
};

/** ansible.builtin.package_facts: what is installed, as the fact `packages`. */
export const packageFacts = defineModule<Seen>()({
  name: 'package_facts',
  summary: 'Gather facts about installed packages.',
  args,
  reach: 'host',
  gathersFacts: true,
  needsAnsible({ manager }) {
    const named = (manager as readonly string[]).map(name => name.toLowerCase());
    return named.length > 0 && named.every(name => MANAGERS.includes(name) && !ASKED.includes(name))
      ? `manager ${named.join(', ')}`
      : undefined;
  },
  observe({ manager }) {
    const wanted = wantedOf(manager);
    return {
      apt: wanted.includes('apt') ? { kind: aptPackages, subject: '' } : undefined,
      apk: wanted.includes('apk') ? { kind: apkPackages, subject: '' } : undefined,
    };
  },
  analyze({ manager, strategy }, seen) {
    const { usable, told } = answers(manager, strategy, seen);
    if (usable.length > 0) return [];
    if (seen.apt?.error && manager.includes('auto')) throw seen.apt.error;
    const asked = wantedOf(manager).map(name => `'${name}'`);
    throw new KplayError(
      'E_STATE',
      `Could not detect a supported package manager from the following list: [${asked.join(', ')}], or the required Python library is not installed. Check warnings for details.`,
      { hint: 'kplay supports only apt and apk', fields: told },
    );
  },
  act: () => [],
  result({ manager, strategy }, seen): Fields {
    const { packages, told } = answers(manager, strategy, seen);
    return { ansible_facts: { packages }, ...told };
  },
});
