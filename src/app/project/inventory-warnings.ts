import type { Inventory } from '../../inventory/inventory.ts';
import type { Io } from '../io.ts';
import type { Settings } from '../settings/settings.ts';

const LOCALHOST = ['127.0.0.1', 'localhost', '::1'];
const EMPTY = "provided hosts list is empty, only localhost is available. Note that the implicit localhost does not match 'all'";

type Output = Pick<Io, 'emit' | 'write'>;

/** What reading its sources had to say. */
export const reportInventoryMessages = ({ remarks }: Inventory, verbosity: number, { emit, write }: Output): void => {
  for (const { message, at, verbosity: wanted } of remarks) {
    if (wanted === 0) emit({ type: 'warning', message, ...(at && { at }) });
    else if (wanted <= verbosity) write(`${message}\n`);
  }
};

/** The same before hosts are chosen by `pattern`. */
export const reportInventoryWarnings = (
  inventory: Inventory,
  pattern: string,
  { verbosity, json, warnsOfLocalhost }: Pick<Settings, 'verbosity' | 'json' | 'warnsOfLocalhost'>,
  { emit, write }: Output,
): void => {
  reportInventoryMessages(inventory, json ? 0 : verbosity, { emit, write });
  if (inventory.hosts.size === 0 && warnsOfLocalhost && !LOCALHOST.includes(pattern)) emit({ type: 'warning', message: EMPTY });
};
