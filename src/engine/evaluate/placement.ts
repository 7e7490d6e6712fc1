import type { Address, Become } from '../../model/session.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { Value } from '../../ansible/value/value.ts';
import { environmentPrelude, LOGIN_SHELL, shellPrelude } from '../../hosts/shell/environment.ts';
import { type Addresses, becomeOf, becomes, environmentOf } from '../remote/address.ts';
import type { Keywords } from './keywords.ts';
import { becomeKey, loginOf, type ExecutionContext, type Target } from '../remote/targets.ts';
import type { Measure } from '../profiling.ts';

/** Where and as which user a task will run, known before connecting. */
export interface Placement {
  readonly address: Address;
  /** The connection is SSH and `become` is off, even to the same user. */
  readonly viaSftp: boolean;
  readonly environment: ReadonlyMap<string, string>;
  /** The prelude of `raw`, which gets no environment, and runs in the login shell unless sudo or su start another. */
  readonly rawPrelude: string;
  /** A variable of the host it runs on, which may be a delegate. */
  variable(name: string): Value | undefined;
  on(target: Target, measure: Measure): ExecutionContext;
}

/** Uses the task's scope, or the delegate's variables for a delegated task. */
export const resolvePlacement = (
  host: string,
  scope: Scope,
  keywords: Keywords,
  hostScope: (host: string) => Scope,
  addresses: Addresses,
): Placement => {
  const { defaults } = addresses;
  const delegate = keywords.delegate();
  const where = delegate === undefined ? scope : hostScope(delegate);
  const address = addresses.of(host, where, keywords.value, delegate === undefined ? undefined : { from: host, to: delegate });
  const become: Become | undefined = becomeOf(where, keywords.value, defaults, address);
  const environment = environmentOf(keywords.environment());
  const shell = shellPrelude(String(where.lookup('ansible_shell_executable') ?? ''));
  const prelude = environmentPrelude(environment) + shell;
  return {
    address,
    viaSftp: address.connection !== 'local' && !becomes(where, keywords.value, defaults),
    environment,
    rawPrelude: become ? shell : address.connection === 'local' ? '' : LOGIN_SHELL,
    variable: name => where.lookup(name),
    on: (target, measure) => ({
      target,
      measure,
      prelude,
      task: {},
      identity: `${loginOf(target.address)}\0${becomeKey(become)}\0${prelude}`,
      ...(become && { become }),
    }),
  };
};
