import { SpeculationRejected } from '../../ansible/template/io.ts';

/** A plan read a variable that only the real run will set. Not a KplayError, so that nothing mistakes it for a failed task. */
export class UnknownValueError extends Error {}

export const isUnknownValue = (error: unknown): error is Error =>
  error instanceof UnknownValueError || error instanceof SpeculationRejected;
