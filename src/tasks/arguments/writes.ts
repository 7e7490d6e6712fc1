import type { ModuleInfo } from '../../model/module.ts';

type Writes = NonNullable<ModuleInfo['writes']>;

export const writesNothing: Writes = () => [];

/**
 * For a module that only writes the path in this argument. A removal may be of a link or a mount point on the way to anything, and
 * `validate` runs a program.
 */
export const writesPathIn =
  (argument: string): Writes =>
  ({ [argument]: path, state, validate }) =>
    typeof path === 'string' && state !== 'absent' && !validate ? [path] : undefined;
