/** What `kplay lab up --kind` takes. */
export const KINDS = ['debian12', 'debian13', 'ubuntu', 'redhat', 'vm'] as const;
export type KindName = (typeof KINDS)[number];
