import type { Fields } from '../../../model/module.ts';
import { registerResultSecrets } from '../../evaluate/register-secrets.ts';
import { isHidden } from '../../result/result.ts';
import type { ModuleExecution } from '../execution.ts';
import type { Stage } from '../pipeline.ts';
import { isNoLog } from '../resume/step-name.ts';

/** Registers arguments that look like secrets, before the journal computes a digest of them. */
export const collectArgumentSecrets: Stage<ModuleExecution> = (execution, next) => {
  const { context, host, module, args } = execution;
  if (module.kind === 'module') context.secrets.addLikely(host.name, args as Fields);
  return next(execution);
};

/** Registers the secrets in a result, before the journal or a report gets it. */
export const collectResultSecrets: Stage<ModuleExecution> = async (execution, next) => {
  const { context, host, task } = execution;
  const result = await next(execution);
  registerResultSecrets(context.secrets, host.name, task, result.fields, isNoLog(execution) || isHidden(result));
  return result;
};
