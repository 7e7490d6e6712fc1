import type { Env } from '../system.ts';

/** The directory of this user's daemon sockets. This file imports nothing at run time, because every start of kplay loads it. */
export const daemonDirectory = ({ XDG_RUNTIME_DIR: runtime, HOME: home }: Env): string =>
  runtime ? `${runtime}/kplay` : `${home ?? process.getBuiltinModule('node:os').homedir()}/.cache/kplay/keeper`;
