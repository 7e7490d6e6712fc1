import type { Inventory } from '../../inventory/inventory.ts';
import type { Io } from '../io.ts';
import type { Settings } from '../settings/settings.ts';

const LOCALHOST = ['127.0.0.1', 'localhost', '::1'];
const EMPTY = "provided hosts list is empty, only localhost is available. Note that the implicit localhost does not match 'all'";

type Output = Pick<Io, 'emit' | 'write'>;

/** Reports the warnings and verbose messages from parsing the inventory sources. */
export const reportInventoryMessages = ({ remarks }: Inventory, verbosity: number, { emit, write }: Output): void => {
  for (const { message, at, verbosity: wanted } of remarks) {
    if (wanted === 0) emit({ type: 'warning', message, ...(at && { at }) });
    else if (wanted <= verbosity) write(`${message}\n`);
  }
};

/** Also warns if the inventory is empty and `pattern` is not localhost. */
export const reportInventoryWarnings = (
  inventory: Inventory,
  pattern: string,
  { verbosity, json, warnsOfLocalhost }: Pick<Settings, 'verbosity' | 'json' | 'warnsOfLocalhost'>,
  { emit, write }: Output,
): void => {
  reportInventoryMessages(inventory, json ? 0 : verbosity, { emit, write });
  if (inventory.hosts.size === 0 && warnsOfLocalhost && !LOCALHOST.includes(pattern)) emit({ type: 'warning', message: EMPTY });
};
