import type { Fields, Output } from '../../model/module.ts';
import { deb as debFile, lists, packages, packageSubject, parseLists, simulation } from '../../hosts/probes/apt.ts';
import { quote } from '../../hosts/shell/sh.ts';
import { defineModule, type Definition } from '../arguments/define.ts';
import { outputFields } from '../program.ts';
import { type AptArgs, aptNeedsAnsible, args, packageArgs } from './apt-args.ts';
import {
  type AptPlan,
  type AptSeen,
  debFiles,
  hasTargets,
  planApt,
  releaseOptions,
  packageSpecs,
  upgradeVerb,
  upgradeCommand,
} from './apt-plan.ts';
import { aptScript } from './apt-script.ts';
import type { PackageSpec } from './package-changes.ts';

const ZERO = '\n0 upgraded, 0 newly installed, 0 to remove and ';
const MARKERS = ['update_cache', 'manual'];
const HARMLESS: ReadonlySet<string> = new Set([...MARKERS, 'clean', 'autoclean']);

const settings = {
  summary: 'Manage packages with apt.',
  args,
  aliases: {
    name: 'package',
    pkg: 'package',
    'update-cache': 'update_cache',
    'default-release': 'default_release',
    'install-recommends': 'install_recommends',
    'allow-unauthenticated': 'allow_unauthenticated',
    'allow-downgrade': 'allow_downgrade',
    allow_downgrades: 'allow_downgrade',
    'allow-downgrades': 'allow_downgrade',
  },
  needsAnsible: aptNeedsAnsible,
  disruptive: true,
  reach: 'world',

  observe(params) {
    const { state, default_release = '' } = params;
    const upgrade = upgradeCommand(params);
    const asks = ({ operator }: PackageSpec): boolean => state !== 'absent' && (state === 'latest' || operator !== undefined);
    return {
      lists: { kind: lists, subject: '' },
      intents: upgrade.length === 0 ? undefined : { kind: simulation, subject: [...upgrade, ...releaseOptions(params)].join(' ') },
      packages: packageSpecs(params).map(spec => ({ kind: packages, subject: packageSubject(spec.name, default_release, asks(spec)) })),
      debs: debFiles(params).map(subject => ({ kind: debFile, subject })),
    };
  },
  analyze: planApt,
  // A new package restarts nobody; an upgrade, a removal, or one that was cut off, may restart what containers run on.
  disturbs: (params, { lists: { isInterrupted } }, { changes }) =>
    params.state === 'fixed' ||
    changes.some(({ key, before }) => !HARMLESS.has(key) && (isInterrupted || before !== null || upgradeCommand(params)[0] === key)),
  act: (params, _seen, planned) => [{ exit: 'any', script: aptScript(params, planned) }],

  result(params, seen, { changes, commands }, outputs): Fields {
    const { fetchedAt } = seen.lists;
    const real = changes.filter(({ key }) => !MARKERS.includes(key));
    const alone = !hasTargets(params);
    const [output] = outputs ?? [];
    const updatesLists = changes.some(({ key }) => key === 'update_cache');
    if (output === undefined)
      return {
        changed: real.length > 0 || (alone && updatesLists),
        ...((seen.intents !== undefined || params.deb !== undefined) && printed(params, seen.intents?.stdout ?? '', '')),
        cache_updated: updatesLists,
        cache_update_time: fetchedAt,
      };
    if (output.rc !== 0) return failure(output, commands);
    const [stdout = '', after = ''] = output.stdout.toString().split('\0');
    const lookedAt = parseLists(after).fetchedAt;
    const isMoved =
      /^Del /m.test(stdout) || (real.some(({ key }) => key !== 'autoclean') && !stdout.includes(ZERO)) || (alone && params.clean);
    const cache_updated = updatesLists && lookedAt !== fetchedAt;
    return {
      changed: isMoved || (alone && cache_updated),
      ...printed(params, stdout, output.stderr.toString()),
      cache_updated,
      cache_update_time: lookedAt,
    };
  },
} satisfies Omit<Definition<typeof args, AptSeen, AptArgs, AptPlan>, 'name'>;

const printed = (params: AptArgs, stdout: string, stderr: string): Fields => ({
  ...outputFields(stdout, stderr),
  ...((upgradeVerb(params).length > 0 || (params.clean && !hasTargets(params))) && { msg: stdout }),
});

const failure = ({ rc, stdout, stderr }: Output, commands: readonly (readonly string[])[]): Fields => {
  const said = stderr.toString();
  const targets = (commands.at(-1) ?? []).map(quote).join(' ');
  const msg = /^(?:Failed to update apt cache|No package matching)/.test(said) ? said.trim() : `'apt-get ${targets}' failed: ${said}`;
  return { failed: true, changed: false, msg, rc, ...outputFields(stdout.toString(), said) };
};

/** ansible.builtin.apt: packages of Debian and its kin. */
export const apt = defineModule<AptSeen, AptPlan>()({ ...settings, name: 'apt' });
/** ansible.builtin.package: the host's package manager, which has to be apt. */
export const packageModule = defineModule<AptSeen, AptPlan>()({
  ...settings,
  args: packageArgs,
  name: 'package',
  standsFor: 'apt',
  summary: "Manage packages with the host's package manager, which must be apt.",
});
