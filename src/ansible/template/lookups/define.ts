import type { Lookup } from '../evaluation.ts';

export type Lookups = Readonly<Record<string, Lookup>>;
