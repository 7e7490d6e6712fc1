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
