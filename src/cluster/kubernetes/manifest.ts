import type { Plain } from '../../model/module.ts';

/** An object as the API takes and gives it. */
export type Manifest = { readonly [key: string]: Plain };
