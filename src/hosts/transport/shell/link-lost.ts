import { KplayError } from '../../../model/errors.ts';

/**
 * E_LINK_LOST for one request. `started: false` guarantees that nothing of it ran, because it was never sent. Otherwise its outcome is
 * unknown, and the state of the target has to be read again.
 */
export class LinkLost extends KplayError {
  readonly started: boolean;
  constructor(host: string, reason: string, started: boolean) {
    const outcome = started ? 'the result of the running command is unknown' : 'this request had not been sent';
    super('E_LINK_LOST', `The connection to ${host} was lost (${reason}); ${outcome}.`, { detail: reason });
    this.started = started;
  }
}
