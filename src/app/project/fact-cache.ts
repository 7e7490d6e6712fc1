import type { Emit } from '../../model/event.ts';
import { FactCache } from '../../ansible/vars/fact-cache.ts';
import { realClock } from '../clock.ts';
import type { Settings } from '../settings/settings.ts';

export interface FactSettings extends Pick<Settings, 'factCaching' | 'factCacheDirectory' | 'factCachePrefix' | 'factCacheMaxAgeMs'> {
  readonly secrets: Pick<Settings['secrets'], 'isIn'>;
}

/** The fact cache, if one is configured. As in Ansible, an unusable configuration is only a warning. */
export const openFactCache = (settings: FactSettings, emit: Emit): { readonly factCache?: FactCache } => {
  const warn = (message: string): void => emit({ type: 'warning', message });
  const kind = settings.factCaching.replace(/^ansible\.builtin\./, '');
  if (kind === 'memory') return {};
  const { factCacheDirectory: directory, factCachePrefix: prefix, factCacheMaxAgeMs: maxAgeMs } = settings;
  if (kind === 'jsonfile' && directory !== undefined)
    return {
      factCache: new FactCache({
        folder: directory,
        prefix,
        maxAgeMs,
        now: () => realClock.now().getTime(),
        hasSecret: settings.secrets.isIn,
        warn,
      }),
    };
  const why = kind === 'jsonfile' ? 'fact_caching_connection is not set' : `fact_caching must be jsonfile or memory, not ${kind}`;
  warn(`the fact cache is disabled: ${why}`);
  return {};
};
