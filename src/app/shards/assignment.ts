import { hash } from 'node:crypto';
import type { Inventory } from '../../inventory/inventory.ts';
import type { Part } from './controller-client.ts';
import type { RunSettings } from '../settings/settings.ts';
import type { Env } from '../system.ts';

/** All that a shard needs beside files. It is in memory only. */
export interface Order extends Part {
  readonly settings: Omit<RunSettings, 'vault' | 'secrets' | 'oversee' | 'journalling' | 'runElsewhere'>;
  readonly vaultPasswords: readonly { readonly label: string; readonly base64: string }[];
  readonly cwd: string;
  readonly env: Env;
  readonly resultsUnread: boolean;
  /** `membersOf` the controller's inventory. */
  readonly members: string;
}

/** A digest of who is in which group: shards that differ in it would not take the same way through a playbook. */
export const membersOf = (inventory: Inventory): string => hash('sha256', JSON.stringify([...inventory.namesByGroup()]));
