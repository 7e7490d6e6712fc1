import type { Plain } from '../../model/module.ts';

/** A Kubernetes object as JSON. */
export type Manifest = { readonly [key: string]: Plain };
