import { existsSync, readFileSync } from 'node:fs';
import type { ServerSettings } from '../../ansible/galaxy/server.ts';
import { str } from '../../ansible/value/repr.ts';
import { parseYaml } from '../../ansible/yaml/parse.ts';
import { type Config, galaxyServers } from '../settings/config.ts';
import { DEFAULTS, type Options } from '../settings/definitions/index.ts';
import { fromHome } from '../settings/value-types.ts';
import type { System } from '../system.ts';

/** The server from `--server`, else those of `server_list`, else the single configured server. */
export const serverSettings = (flags: Options, config: Config, { cwd, env }: System): readonly ServerSettings[] => {
  const listed = galaxyServers((config.serverList ?? []).filter(Boolean), cwd, env);
  const named = listed.filter(({ name, url }) => [name, url].includes(flags.server));
  if (named.length > 0) return named;
  if (listed.length > 0 && flags.server === undefined) return listed;
  return [{ url: flags.server ?? config.server ?? DEFAULTS.server, token: config.token ?? storedToken(config) }];
};
/** The token file that `ansible-galaxy login` used to write. */
const storedToken = ({ tokenPath = fromHome('~/.ansible/galaxy_token') }: Config): string | undefined => {
  const token = existsSync(tokenPath) ? parseYaml(readFileSync(tokenPath, 'utf8'), tokenPath).get('token')?.value : undefined;
  return token ? str(token) : undefined;
};
