import type { System } from './system.ts';

/** Node.js ignores the proxy variables unless they are enabled. Older versions cannot enable them. */
export const useProxy = ({ env }: System): void => {
  const { setGlobalProxyFromEnv } = process.getBuiltinModule('node:http') as { setGlobalProxyFromEnv?: (env: System['env']) => void };
  if (['http_proxy', 'https_proxy', 'HTTP_PROXY', 'HTTPS_PROXY'].some(name => env[name])) setGlobalProxyFromEnv?.(env);
};
