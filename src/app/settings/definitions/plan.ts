import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** `kplay plan`. */
export const planning = group(
  {
    output: { type: type.path, flag: '-o, --output <file>', help: 'save the plan to a file, for kplay run --plan' },
    asJson: { type: type.yesNo, flag: '--json', help: 'print the plan as JSON' },
    runsReadOnly: {
      type: type.yesNo,
      flag: '--run-read-only',
      help: 'run read-only commands (check_mode: false and changed_when: false) while planning',
    },
  },
  'Plan (docs/guides/plans.md):',
);

/** `kplay run`. */
export const planned = group(
  {
    plan: {
      type: type.path,
      flag: '--plan <file>',
      help: 'apply a plan saved by kplay plan -o; refuses any change that is not in the plan',
      conflicts: ['resume', 'check', 'step', 'startAtTask', 'flushCache', 'listHosts', 'listTasks', 'listTags', 'syntaxCheck'],
    },
  },
  'Execution:',
);
