import { withoutCollection } from '../../../model/builtin.ts';
import type { Filter } from '../evaluation.ts';
import { collectionFilters } from './collection.ts';
import { communityFilters } from './community.ts';
import { dataFilters } from './data.ts';
import { type Filters, withCollection } from './define.ts';
import { dictFilters } from './dict.ts';
import { htmlFilters } from './html.ts';
import { ipFilters } from './ip.ts';
import { logicFilters } from './logic.ts';
import { numberFilters } from './number.ts';
import { passwordFilters } from './password.ts';
import { pathFilters } from './path.ts';
import { regexFilters } from './regex.ts';
import { textFilters } from './text.ts';
import { vaultFilters } from './vault.ts';

/** Filters that were ansible.builtin's once keep their short names (ansible_builtin_runtime.yml). */
const pick = (names: string, filters: Filters): Filters =>
  Object.fromEntries(names.split(' ').flatMap(name => (filters[name] ? [[name, filters[name]]] : [])));

const FORMERLY_BUILTIN =
  'cidr_merge ipaddr ipmath ipwrap ip4_hex ipv4 ipv6 ipsubnet next_nth_usable network_in_network network_in_usable reduce_on_network ' +
  'nthhost previous_nth_usable slaac hwaddr';

const filters: ReadonlyMap<string, Filter> = new Map(
  Object.entries({
    ...textFilters,
    ...regexFilters,
    ...numberFilters,
    ...collectionFilters,
    ...dictFilters,
    ...pathFilters,
    ...dataFilters,
    ...logicFilters,
    ...vaultFilters,
    ...htmlFilters,
    ...passwordFilters,
    ...pick(FORMERLY_BUILTIN, ipFilters),
    ...withCollection('ansible.utils', ipFilters),
    ...pick('json_query random_mac', communityFilters),
    ...withCollection('community.general', communityFilters),
    // Where they were before.
    ...withCollection('ansible.netcommon', ipFilters),
  }),
);

/** A filter by its short name or its FQCN. */
export const findFilter = (name: string): Filter | undefined => filters.get(withoutCollection(name));
export const filterNames = (): Iterable<string> => filters.keys();

const OF_COLLECTIONS: ReadonlySet<Filter> = new Set(Object.values({ ...ipFilters, ...communityFilters }));
/** Whether it is kplay's version of a filter that Ansible has in a collection. */
export const isCollectionFilter = (filter: Filter): boolean => OF_COLLECTIONS.has(filter);
