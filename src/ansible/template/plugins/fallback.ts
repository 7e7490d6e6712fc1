import { KplayError } from '../../../model/errors.ts';
import { PluginError } from '../../python/plugin-error.ts';
import type { Filter, Test } from '../evaluation.ts';
import { findFilter, isCollectionFilter } from '../filters/index.ts';
import { findTest } from '../tests.ts';
import type { PythonPlugins } from './python-plugins.ts';

/** The collection is installed without netaddr or jmespath, which kplay does not need. */
const MISSING_LIBRARY = /^(?:You need to install|Failed to import the required Python library)/;

type Plugin<Result> = (...call: Parameters<Filter>) => Result;

/**
 * kplay's version of a collection's filter or test. What it rejects goes to the collection, if that is installed: a newer version may accept
 * it, and playbooks match the text of its errors.
 */
const withFallback =
  <Result>(own: Plugin<Result>, find: () => Plugin<Result> | undefined): Plugin<Result> =>
  (...call) => {
    try {
      return own(...call);
    } catch (rejection) {
      const original = rejection instanceof KplayError && rejection.code === 'E_TEMPLATE' ? find() : undefined;
      if (!original) throw rejection;
      try {
        return original(...call);
      } catch (error) {
        throw error instanceof PluginError && MISSING_LIBRARY.test(error.message) ? rejection : error;
      }
    }
  };

export const builtInFilter = (name: string, python: PythonPlugins | undefined): Filter | undefined => {
  const filter = findFilter(name);
  return filter && python && isCollectionFilter(filter) ? withFallback(filter, () => python.filter(name)) : filter;
};
export const builtInTest = (name: string, python: PythonPlugins | undefined): Test | undefined => {
  const test = findTest(name);
  return test && python && name.startsWith('ansible.utils.') ? withFallback(test, () => python.test(name)) : test;
};

export const refuseWithoutAnsible = (plugin: string, feature: string): never => {
  throw new KplayError('E_ARGS', `${plugin} supports ${feature} only if ansible-core is installed on the controller`, {
    hint: 'run pip install ansible-core, and check that `ansible` is on PATH',
  });
};
