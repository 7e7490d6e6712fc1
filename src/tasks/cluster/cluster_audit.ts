import * as z from 'zod';
import { audit } from '../../cluster/audit/audit.ts';
import { parseInspection } from '../../cluster/audit/inspection.ts';
import { auditLines } from '../../cluster/audit/render.ts';
import { argsOf, bool, list, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({
  hosts: z
    .array(z.strictObject({ name: str, groups: list, is_adopted: bool, is_hardened: bool, output: str, error: str }))
    .describe('The variables of each host and what was read there, as role audit collects them in `audit_host`.'),
}));

export const clusterAudit = defineAction({
  name: 'cluster_audit',
  summary: 'Evaluate the controls of `kplay audit` on inspected hosts. Returns `passed`, `controls`, `errors`, and the report as `lines`.',
  args,
  run({ hosts }) {
    const result = audit(
      hosts.map(({ name, groups, is_adopted, is_hardened, output, error }) => ({
        name,
        groups,
        isAdopted: is_adopted,
        isHardened: is_hardened,
        components: parseInspection(error === '' ? output : ''),
        error: error || undefined,
      })),
    );
    const controls = result.controls.map(control => ({ ...control, observations: control.observations.map(one => ({ ...one })) }));
    return { changed: false, ...result, controls, lines: auditLines(result) };
  },
});
