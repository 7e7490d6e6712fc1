import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** How facts are gathered and kept; there are no flags for it. */
export const factRules = group({
  gathering: {
    type: type.oneOf(['implicit', 'explicit', 'smart']),
    ansible: ['defaults', 'gathering', 'ANSIBLE_GATHERING'],
    docs: 'whether plays gather facts that do not say so; `smart`: only of hosts whose facts are not known yet',
    default: 'implicit',
  },
  injectFacts: {
    type: type.yesNo,
    ansible: ['defaults', 'inject_facts_as_vars', 'ANSIBLE_INJECT_FACT_VARS'],
    docs: 'each fact is a variable, too, and not in `ansible_facts` only',
    default: true,
  },
  factCaching: {
    type: type.text,
    ansible: ['defaults', 'fact_caching', 'ANSIBLE_CACHE_PLUGIN'],
    docs: '`jsonfile` keeps facts from run to run, in files that Ansible shares; `memory` for one run. Any other keeps them for one run, with a warning',
    default: 'memory',
  },
  factCacheFolder: {
    type: type.path,
    ansible: ['defaults', 'fact_caching_connection', 'ANSIBLE_CACHE_PLUGIN_CONNECTION'],
    docs: 'the folder of those files',
  },
  factCachePrefix: {
    type: type.text,
    ansible: ['defaults', 'fact_caching_prefix', 'ANSIBLE_CACHE_PLUGIN_PREFIX'],
    docs: 'what their names begin with',
    default: '',
  },
  factCacheMaxAgeMs: {
    type: type.seconds,
    ansible: ['defaults', 'fact_caching_timeout', 'ANSIBLE_CACHE_PLUGIN_TIMEOUT'],
    docs: 'after how many seconds they do not count any more; 0: never',
    default: 86_400_000,
  },
});
