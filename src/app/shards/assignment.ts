import { hash } from 'node:crypto';
import type { Inventory } from '../../inventory/inventory.ts';
import type { Partition } from './controller-client.ts';
import type { RunSettings } from '../settings/settings.ts';
import type { Env } from '../system.ts';

/** All that a shard needs beside files. It is in memory only. */
export interface Assignment extends Partition {
  readonly settings: Omit<RunSettings, 'vault' | 'secrets' | 'oversee' | 'journaling' | 'runElsewhere'>;
  readonly vaultPasswords: readonly { readonly label: string; readonly base64: string }[];
  readonly cwd: string;
  readonly env: Env;
  readonly resultsUnread: boolean;
  /** `inventoryDigest` the controller's inventory. */
  readonly inventoryDigest: string;
}

/** A digest of who is in which group: shards that differ in it would not take the same way through a playbook. */
export const inventoryDigest = (inventory: Inventory): string => hash('sha256', JSON.stringify([...inventory.namesByGroup()]));
