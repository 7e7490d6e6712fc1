import type { ConstructedContext } from '../../inventory/constructed.ts';
import type { Inventory } from '../../inventory/inventory.ts';
import type { Templar } from '../../ansible/template/templar.ts';
import { type NamedValues, TaintTracker, withTaint } from '../../ansible/value/scope.ts';
import { markAllUnsafe } from '../../ansible/value/unsafe.ts';
import { HostVariables, type VarsPlugins } from '../../ansible/vars/host.ts';
import { layeredScope, type Resolve, type Vars } from '../../ansible/vars/layered.ts';
import type { InventorySettings } from '../settings/settings.ts';
import { type FactSettings, openFactCache } from './fact-cache.ts';

/** Inventories are read before there is a play. */
const NO_MAGIC_VARIABLES: NamedValues = { lookup: () => undefined, names: () => [] };

interface Services {
  readonly templar: Templar;
  readonly extraVars: Vars;
  readonly varsPlugins: (inventory: Inventory) => VarsPlugins | undefined;
}

/** What the expressions of the `constructed` inventory plugin see. */
export const constructedContext = (
  settings: Pick<InventorySettings, 'vault' | 'hashBehaviour' | 'inventoryUsesExtraVars'> & Omit<FactSettings, 'secrets'>,
  { templar, extraVars, varsPlugins }: Services,
): ConstructedContext => {
  const merges = settings.hashBehaviour === 'merge';
  const resolve: Resolve = (value, scope) => templar.resolve(value, scope);
  // Only read here. The run reports a cache that cannot be used.
  const { factCache } = openFactCache({ ...settings, secrets: { isIn: () => false } }, () => undefined);
  const cached = new Map<string, Vars>();
  return {
    extraVars,
    merges,
    usesExtraVars: settings.inventoryUsesExtraVars,
    evaluate: (template, { name }, vars, extra) => {
      const facts = cached.get(name) ?? factCache?.read(name) ?? new Map();
      cached.set(name, facts);
      const layers = [
        { vars, final: false },
        { vars: facts, final: true, isTainted: () => true, merges },
        { vars: extra, final: false, merges },
      ];
      const scope = layeredScope(layers, resolve, NO_MAGIC_VARIABLES, new TaintTracker());
      const { value, tainted } = withTaint(scope, () => resolve(template, scope));
      return tainted && facts.size > 0 ? markAllUnsafe(value) : value;
    },
    withFiles: (inventory, sourceDirectories) => {
      const variables = new HostVariables(inventory, [], { vault: settings.vault, plugins: varsPlugins(inventory), sourceDirectories });
      return host => variables.around(host);
    },
  };
};
