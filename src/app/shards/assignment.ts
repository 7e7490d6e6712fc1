import { hash } from 'node:crypto';
import type { Inventory } from '../../inventory/inventory.ts';
import type { Partition } from './controller-client.ts';
import type { RunSettings } from '../settings/settings.ts';
import type { Env } from '../system.ts';

/** Everything a shard needs besides files. It contains secrets and is never written to disk. */
export interface Assignment extends Partition {
  readonly settings: Omit<RunSettings, 'vault' | 'secrets' | 'oversee' | 'journaling' | 'runElsewhere'>;
  readonly vaultPasswords: readonly { readonly label: string; readonly base64: string }[];
  readonly cwd: string;
  readonly env: Env;
  readonly resultsUnread: boolean;
  /** The digest of the controller's inventory. */
  readonly inventoryDigest: string;
}

/** A digest of group membership. Shards that disagree on it would take different paths through a playbook. */
export const inventoryDigest = (inventory: Inventory): string => hash('sha256', JSON.stringify([...inventory.namesByGroup()]));
