import { IMAGE_NAMES, imageOf, projectOf, versionsWith } from '../artifacts/table.ts';
import { supports } from '../features.ts';
import { versionMismatch } from '../versions/mismatch.ts';
import { imageVersions, isNextMinor } from '../versions/running.ts';
import { checkSkew, checkUpgrade, refusalText, type Violation } from '../versions/upgrade-policy.ts';
import { dictOf } from '../../ansible/value/dict.ts';
import type { Value } from '../../ansible/value/value.ts';
import { type Filters, defineFilter } from '../../ansible/template/filters/define.ts';
import { KplayError } from '../../model/errors.ts';
import { entriesOf, textOf, textsOf } from './arguments.ts';

const versionsOf = (overrides: Value): ReturnType<typeof versionsWith> =>
  versionsWith(Object.fromEntries(entriesOf('artifact_versions', overrides).map(([name, version]) => [name, textOf(version)])));

const refusalOf = (violation: Violation | undefined): string => (violation === undefined ? '' : refusalText(violation));

/** Versions of artifacts, and the upgrade and version skew policy. A refusal is empty text if there is none. */
export const versionFilters: Filters = {
  image_versions: defineFilter([], images => [...imageVersions(textsOf(images))]),
  image: defineFilter(
    ['version'],
    (input, [version = '']) => {
      const name = IMAGE_NAMES.find(one => one === input);
      if (name === undefined) throw new KplayError('E_ARGS', `${textOf(input)} is not one of upstream's images`);
      return imageOf(name, versionsWith({ [projectOf(name)]: textOf(version) }));
    },
    1,
  ),
  images: defineFilter([], input => {
    const versions = versionsOf(input);
    return dictOf(IMAGE_NAMES.map(name => [name, imageOf(name, versions)]));
  }),
  is_next_minor: defineFilter(['running'], (wanted, [running = null]) => isNextMinor(textOf(wanted), textsOf(running)), 1),
  skew_refusal: defineFilter(
    ['component', 'other', 'other_versions'],
    (versions, [component = '', other = '', otherVersions = []]) =>
      refusalOf(checkSkew(textOf(component), textsOf(versions), textOf(other), textsOf(otherVersions))),
    3,
  ),
  supports: defineFilter(['feature'], (input, [feature = '']) => supports(textOf(input), textOf(feature)), 1),
  upgrade_refusal: defineFilter(
    ['component', 'target'],
    (running, [component = '', target = '']) => refusalOf(checkUpgrade(textOf(component), textsOf(running), textOf(target))),
    2,
  ),
  version_mismatch: defineFilter(['wanted'], (input, [wanted = '']) => versionMismatch(textsOf(input), textOf(wanted)) ?? '', 1),
  versions: defineFilter([], input => dictOf(Object.entries(versionsOf(input)))),
};
