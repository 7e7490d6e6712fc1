import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** How facts are gathered and kept; there are no flags for it. */
export const factRules = group({
  gathering: {
    type: type.oneOf(['implicit', 'explicit', 'smart']),
    ansible: ['defaults', 'gathering', 'ANSIBLE_GATHERING'],
    docs:
      'whether plays without `gather_facts` gather facts: `implicit` (yes), `explicit` (no) or `smart` (only for hosts that ' +
      'have none yet)',
    default: 'implicit',
  },
  injectFacts: {
    type: type.yesNo,
    ansible: ['defaults', 'inject_facts_as_vars', 'ANSIBLE_INJECT_FACT_VARS'],
    docs: 'make each fact a top-level variable as well as a key of `ansible_facts`',
    default: true,
  },
  factCaching: {
    type: type.text,
    ansible: ['defaults', 'fact_caching', 'ANSIBLE_CACHE_PLUGIN'],
    docs:
      '`jsonfile` caches facts between runs, in files that Ansible can share; `memory` keeps them for one run. Other values ' +
      'warn and use `memory`',
    default: 'memory',
  },
  factCacheDirectory: {
    type: type.path,
    ansible: ['defaults', 'fact_caching_connection', 'ANSIBLE_CACHE_PLUGIN_CONNECTION'],
    docs: 'directory of the `jsonfile` fact cache',
  },
  factCachePrefix: {
    type: type.text,
    ansible: ['defaults', 'fact_caching_prefix', 'ANSIBLE_CACHE_PLUGIN_PREFIX'],
    docs: 'prefix of the file names in the fact cache',
    default: '',
  },
  factCacheMaxAgeMs: {
    type: type.seconds,
    ansible: ['defaults', 'fact_caching_timeout', 'ANSIBLE_CACHE_PLUGIN_TIMEOUT'],
    docs: 'seconds after which cached facts expire; 0 means never',
    default: 86_400_000,
  },
});
