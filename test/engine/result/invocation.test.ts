import { expect, test } from 'vitest';
import { invocationFields } from '../../../src/engine/result/invocation.ts';
import { catalog } from '../../../src/tasks/index.ts';
import type { HostModule } from '../../../src/model/catalog.ts';

test('-vvv tells with what a module was called, and no secrets', () => {
  const { invocation } = invocationFields(catalog().get('user') as HostModule, { name: 'ann', password: '$6$x', system: undefined });
  expect(invocation).toMatchObject({
    module_args: { name: 'ann', password: 'VALUE_SPECIFIED_IN_NO_LOG_PARAMETER', system: null, shell: null },
  });
});

test('-vvv hides secrets inside arguments', () => {
  const args = { releases: [{ name: 'web', secret_values: { key: 'hunter2' } }], sources: { logins: { host: { password: 'hunter2' } } } };
  const shown = JSON.stringify(invocationFields(catalog().get('artifact_chart') as HostModule, args));
  expect(shown).toContain('"name":"web"');
  expect(shown).not.toContain('hunter2');
});
