import { IMAGE_NAMES, imageOf, versionsWith } from '../artifacts/table.ts';
import { quorumOf } from '../etcd/quorum.ts';
import { supports } from '../features.ts';
import { resolverOf } from '../resolver.ts';
import { versionMismatch } from '../versions/mismatch.ts';
import { checkSkew, checkUpgrade, refusalText, type Violation } from '../versions/upgrade-policy.ts';
import { dictOf } from '../../ansible/value/dict.ts';
import { evaluationError, requireDefined } from '../../ansible/value/errors.ts';
import { iterate } from '../../ansible/value/iterate.ts';
import { isDict, typeName } from '../../ansible/value/kinds.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Value } from '../../ansible/value/value.ts';
import { firewallCommandsFilter } from './firewall.ts';
import { type Filters, defineFilter, withCollection } from '../../ansible/template/filters/define.ts';
import { platformFilters } from './platform.ts';
import { clusterRunbookFilters } from './runbooks.ts';

const versionsOf = (input: Value): ReturnType<typeof versionsWith> => {
  const overrides = requireDefined(input);
  if (!isDict(overrides)) throw evaluationError(`artifact_versions must be a dictionary of versions, not ${typeName(overrides)}`);
  return versionsWith(Object.fromEntries([...overrides].map(([name, version]) => [str(name), str(requireDefined(version))])));
};

const textsOf = (input: Value): readonly string[] => iterate(requireDefined(input)).map(item => str(item));

const votersOf = (input: Value): number => {
  const text = str(requireDefined(input));
  if (!/^\d+$/.test(text)) throw evaluationError(`quorum needs the number of voting members, not ${text}`);
  return Number(text);
};

const refusalOf = (violation: Violation | undefined): string => (violation === undefined ? '' : refusalText(violation));

/** How the runbooks call the decisions in src/cluster, as `kplay.cluster.NAME`. */
export const clusterFilters: Filters = withCollection('kplay.cluster', {
  ...clusterRunbookFilters,
  ...platformFilters,
  firewall_commands: firewallCommandsFilter,
  quorum: defineFilter([], input => quorumOf(votersOf(input))),
  supports: defineFilter(['feature'], (input, [feature = '']) => supports(str(requireDefined(input)), str(requireDefined(feature))), 1),
  versions: defineFilter([], input => dictOf(Object.entries(versionsOf(input)))),
  resolver: defineFilter([], input => {
    const { path, nameservers } = resolverOf(textsOf(input));
    return dictOf([
      ['path', path],
      ['nameservers', [...nameservers]],
    ]);
  }),
  upgrade_refusal: defineFilter(
    ['component', 'target'],
    (running, [component = '', target = '']) =>
      refusalOf(checkUpgrade(str(requireDefined(component)), textsOf(running), str(requireDefined(target)))),
    2,
  ),
  skew_refusal: defineFilter(
    ['component', 'other', 'other_versions'],
    (versions, [component = '', other = '', otherVersions = []]) =>
      refusalOf(checkSkew(str(requireDefined(component)), textsOf(versions), str(requireDefined(other)), textsOf(otherVersions))),
    3,
  ),
  version_mismatch: defineFilter(
    ['wanted'],
    (input, [wanted = '']) => versionMismatch(textsOf(input), str(requireDefined(wanted))) ?? '',
    1,
  ),
  images: defineFilter([], input => {
    const versions = versionsOf(input);
    return dictOf(IMAGE_NAMES.map(name => [name, imageOf(name, versions)]));
  }),
});
