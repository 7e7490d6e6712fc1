import type * as z from 'zod';
import { applyScript, helmError, uninstallScript } from '../../cluster/charts/helm.ts';
import { releaseSchema, titleOf } from '../../cluster/variables/charts.ts';
import { KplayError } from '../../model/errors.ts';
import type { Change, Step } from '../../model/module.ts';
import { argsOf, choice, path, str } from '../arguments/args.ts';
import { defineModule, definePrepared } from '../arguments/define.ts';
import { helmArgs, readArchive } from './helm-args.ts';

const applyArgs = argsOf(() => ({
  command: choice('install', 'upgrade').describe("Helm's command, from `helm_diff`."),
  release: releaseSchema().describe('The release, as in `platform_charts`.'),
  archive: path.describe('The path of its chart on the controller.'),
  ...helmArgs(),
}));
type Ready = z.output<typeof applyArgs> & { readonly bytes: Buffer };

const commandChange = (title: string, command: string): Change => ({
  path: `release ${title}`,
  key: 'command',
  before: null,
  after: `helm ${command}`,
});

export const helmApply = definePrepared<Record<never, never>, Ready>()({
  name: 'helm_apply',
  summary: 'Install or upgrade a Helm release, and wait until it is ready. Always runs Helm: `helm_diff` decides when that is needed.',
  args: applyArgs,
  reach: 'world',

  prepare: params => ({ ...params, bytes: readArchive(params.archive) }),
  observe: () => ({}),
  analyze: ({ release, command }) => [commandChange(titleOf(release), command)],
  act({ command, release, bytes, timeout, ...helm }): readonly Step[] {
    const explain: Step['explain'] = ({ stderr }) =>
      new KplayError('E_ACT', `cannot ${command} the release ${titleOf(release)}: ${helmError(stderr.toString(), release.secret_values)}`, {
        hint: `check its values and timeout in platform_charts and \`kubectl get events -n ${release.namespace}\`, then run platform.yaml again`,
      });
    return [{ script: applyScript(helm, command, release, bytes, release.timeout ?? timeout), writes: [], explain }];
  },
});

export const helmUninstall = defineModule<Record<never, never>>()({
  name: 'helm_uninstall',
  summary: 'Uninstall a Helm release, and wait until its objects are deleted. Always runs Helm: `helm_diff` decides when that is needed.',
  args: argsOf(() => ({ name: str.describe('The release.'), namespace: str.describe('Its namespace.'), ...helmArgs() })),
  reach: 'world',

  observe: () => ({}),
  analyze: release => [commandChange(titleOf(release), 'uninstall')],
  act({ name, namespace, timeout, ...helm }): readonly Step[] {
    const explain: Step['explain'] = ({ stderr }) =>
      new KplayError('E_ACT', `cannot uninstall the release ${namespace}/${name}: ${helmError(stderr.toString(), null)}`, {
        hint: `check for failed hooks and objects with finalizers in the namespace ${namespace}, then run platform.yaml again`,
      });
    return [{ script: uninstallScript(helm, { name, namespace }, timeout), writes: [], explain }];
  },
});
