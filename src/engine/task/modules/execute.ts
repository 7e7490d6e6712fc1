import { KplayError } from '../../../model/errors.ts';
import { asyncOptionsOf, supportsAsync } from '../../evaluate/async-options.ts';
import type { Result } from '../../result/result.ts';
import { keywordsOf } from '../../state/task-on-host.ts';
import type { ModuleExecution } from '../execution.ts';
import { runActionPlugin } from './action-plugin.ts';
import { runAction } from './action.ts';
import { runApiModule } from './api.ts';
import { orBuiltIn, warnIfStandingIn } from './built-in-fallback.ts';
import { runNativeModule } from './native.ts';
import { runThirdPartyModule } from './third-party.ts';

/** Runs the module once, in the way that its kind needs. */
export const executeModule = async (execution: ModuleExecution): Promise<Result> => {
  const { task, scope, module } = execution;
  const asyncOptions = asyncOptionsOf(task, keywordsOf(execution), scope);
  if (asyncOptions && !supportsAsync(module)) throw new KplayError('E_ARGS', `This action (${task.action}) does not support async.`);
  switch (module.kind) {
    case 'module':
      return await runNativeModule(execution, module, asyncOptions);
    case 'action':
      return await runAction(execution, module);
    case 'api':
      warnIfStandingIn(execution);
      return await runApiModule(execution, module);
    case 'third-party':
      return await runThirdPartyModule(execution, module, asyncOptions);
    case 'action-plugin':
      return await orBuiltIn(execution, await runActionPlugin(execution, module, asyncOptions));
  }
};
