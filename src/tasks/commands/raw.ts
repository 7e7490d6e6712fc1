import { argsOf, optional, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { programStep, parseProgramOutput, userShellCommand, outputFields } from '../program.ts';

const args = argsOf(() => ({
  free_form: str.describe("The command line, passed unchanged to the host's login shell."),
  executable: optional(str).describe('Absolute path of another shell.'),
}));

export const raw = defineModule<undefined>()({
  name: 'raw',
  summary: 'Run a command line unchanged, without requiring any programs on the host.',
  args,
  freeForm: 'free_form',
  isRaw: true,
  reach: 'world',
  aside: true,
  checkMode: 'skip',
  observe: () => undefined,
  analyze: ({ free_form }) => [{ key: 'command', before: null, after: free_form }],
  act: ({ free_form, executable }) => [programStep(userShellCommand(free_form, executable))],
  result(_args, _seen, _changes, outputs) {
    const [output] = outputs ?? [];
    if (output === undefined) return { changed: false, skipped: true };
    const { rc, stdout, stderr } = parseProgramOutput(output);
    return { changed: true, rc, ...outputFields(stdout, stderr), ...(rc === 0 ? {} : { failed: true, msg: 'non-zero return code' }) };
  },
});
