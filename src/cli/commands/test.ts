import { removeStaleLabs } from '../../lab/test-labs.ts';
import { KplayError } from '../../model/errors.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { scenarios } from '../../app/settings/definitions/scenarios.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { findScenarios } from '../../app/scenario/find.ts';
import type { System } from '../../app/system.ts';
import { runSuite } from '../../app/scenario/suite.ts';

type TestFlags = Options & ValuesOf<typeof scenarios.options>;

/** `kplay test`: reads all scenarios, then runs one after the other. Gives the highest of their exit codes. */
export const testScenarios = async (names: readonly string[], typed: TestFlags, system: System): Promise<number> => {
  const { keep, keepFailed, down, list, ...flags } = typed;
  if (down) return await removeKept(names, system);
  const found = findScenarios(names, system.cwd, system.env);
  if (list) {
    for (const { name } of found) system.stdout.write(`${name}\n`);
    return 0;
  }
  return await runSuite(found, flags, keep ? 'always' : keepFailed ? 'failed' : 'never', system);
};

const removeKept = async (names: readonly string[], { env, stderr }: System): Promise<number> => {
  if (names.length > 0)
    throw new KplayError('E_USAGE', '--down takes no scenario: it removes the hosts of all scenarios', {
      hint: 'to remove the hosts of one scenario: KPLAY_LAB_DIR=… kplay lab down',
    });
  const stuck = await removeStaleLabs(env, { kept: true }, line => void stderr.write(`${line}\n`));
  if (stuck.length > 0) throw new KplayError('E_LAB', stuck.join('\n'));
  return 0;
};
