import { IMAGE_NAMES, imageOf, versionsWith } from '../../cluster/artifacts/table.ts';
import { dictOf } from '../../value/dict.ts';
import { evaluationError, requireDefined } from '../../value/errors.ts';
import { isDict, typeName } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import type { Value } from '../../value/value.ts';
import { firewallCommandsFilter } from './cluster-firewall.ts';
import { type Filters, defineFilter } from './define.ts';

const versionsOf = (input: Value): ReturnType<typeof versionsWith> => {
  const overrides = requireDefined(input);
  if (!isDict(overrides)) throw evaluationError(`artifact_versions must be a dictionary of versions, not ${typeName(overrides)}`);
  return versionsWith(Object.fromEntries([...overrides].map(([name, version]) => [str(name), str(requireDefined(version))])));
};

/** How the runbooks call the decisions in src/cluster, as `kplay.cluster.NAME`. */
export const clusterFilters: Filters = {
  firewall_commands: firewallCommandsFilter,
  versions: defineFilter([], input => dictOf(Object.entries(versionsOf(input)))),
  images: defineFilter([], input => {
    const versions = versionsOf(input);
    return dictOf(IMAGE_NAMES.map(name => [name, imageOf(name, versions)]));
  }),
};
