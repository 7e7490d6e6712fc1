import type { Kind } from './tools.ts';

/** The benchmark would not measure what it claims to. bench/run prints the message and exits with 1. */
export class InvalidBenchmark extends Error {}

/** With no hosts, every tool finishes at once and all results compare as equal. */
export const requireHosts = (hosts: readonly unknown[], inventory: string, limit: string): void => {
  if (hosts.length > 0) return;
  throw new InvalidBenchmark(
    `No hosts match "${limit}" in ${inventory}. Start a lab with \`kplay lab up 10\`, or select hosts with -i INVENTORY -l PATTERN.`,
  );
};

export interface RunResult {
  readonly tool: string;
  readonly playbook: string;
  readonly kind: Kind;
  /** Changed tasks, summed over all hosts. */
  readonly changed: number;
}

/** A first run must change something. A converged run of kplay must not; pyinfra reports changes in every run. */
export const requireExpectedChanges = ({ tool, playbook, kind, changed }: RunResult): void => {
  if (kind === 'first' && changed === 0)
    throw new InvalidBenchmark(
      `The first run of ${playbook}.yml by ${tool} changed nothing. Check that the play matches the hosts and that they were reset.`,
    );
  if (kind === 'converged' && changed > 0 && tool.startsWith('kplay'))
    throw new InvalidBenchmark(`The converged run of ${playbook}.yml by ${tool} reported changed=${changed}, but must change nothing.`);
};
