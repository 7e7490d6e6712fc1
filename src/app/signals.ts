import { KplayError } from '../model/errors.ts';
import { EXIT } from './exit-codes.ts';

interface Interruption {
  /** Aborted by the first SIGINT, SIGTERM or SIGHUP, or when the output is lost, with E_INTERRUPTED as its reason. */
  readonly signal: AbortSignal;
  /** Restores the default signal handling. */
  dispose(): void;
}

/** The part of `process` that is needed to listen for signals and to exit. */
export interface Signals {
  on(name: NodeJS.Signals, listener: (name: NodeJS.Signals) => void): unknown;
  off(name: NodeJS.Signals, listener: (name: NodeJS.Signals) => void): unknown;
  exit(code: number): void;
}
export const STOP_SIGNALS: readonly NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/**
 * The first signal stops the run gracefully: running tasks are killed on the hosts and reported. A second one exits immediately, except for
 * SIGHUP, which a closing terminal may send several times. An error of `output` counts as a signal, because the run could not be watched.
 */
export const listenForInterruption = (
  signals: Signals,
  warn: (message: string) => void,
  output: Pick<NodeJS.WriteStream, 'on' | 'off'>,
): Interruption => {
  const controller = new AbortController();
  const stop = (reason: string, message: string): void => {
    if (controller.signal.aborted) return;
    // Before the warning, which may fail for the same reason.
    controller.abort(new KplayError('E_INTERRUPTED', reason));
    warn(message);
  };
  const onSignal = (name: NodeJS.Signals): void => {
    if (controller.signal.aborted && name !== 'SIGHUP') return signals.exit(EXIT.interrupted);
    stop(`interrupted by ${name}`, `${name}: stopping the running tasks; interrupt again to exit immediately`);
  };
  const onOutputError = ({ message }: Error): void => {
    const reason = `the output cannot be written: ${message}`;
    stop(reason, `${reason}; stopping the running tasks`);
  };
  for (const name of STOP_SIGNALS) signals.on(name, onSignal);
  output.on('error', onOutputError);
  return {
    signal: controller.signal,
    dispose: () => {
      for (const name of STOP_SIGNALS) signals.off(name, onSignal);
      output.off('error', onOutputError);
    },
  };
};
