import type { Output } from '../../model/module.ts';
import type { Inspected } from '../../hosts/probes/docker.ts';

/** The object that a step has inspected at its end, if it has. */
export const inspected = (output: Output | undefined): Inspected | undefined =>
  output === undefined || output.stdout.length === 0 ? undefined : (JSON.parse(output.stdout.toString()) as Inspected[])[0];
