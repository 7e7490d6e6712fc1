import type { Env } from '../system.ts';

/** The folder of this user's daemons. Imports nothing at run time, because every start of kplay calls it. */
export const daemonDirectory = ({ XDG_RUNTIME_DIR: runtime, HOME: home }: Env): string =>
  runtime ? `${runtime}/kplay` : `${home ?? process.getBuiltinModule('node:os').homedir()}/.cache/kplay/keeper`;
