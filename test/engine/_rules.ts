import { LOOK_AHEAD_POLICY, type LookAheadPolicy } from '../../src/engine/look-ahead-policy.ts';
import type { RunOptions } from '../../src/engine/options.ts';
import type { Connector } from '../../src/model/session.ts';
import { type ResolveOptions, Templar } from '../../src/ansible/template/templar.ts';
import type { TemplateIo } from '../../src/ansible/template/io.ts';
import type { Scope } from '../../src/ansible/value/scope.ts';
import type { Value } from '../../src/ansible/value/value.ts';

/** Numbers are those of docs/concepts/look-ahead.md. */
export type Rule = 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10 | 11;

const policy =
  (broken: keyof LookAheadPolicy) =>
  ({ mode }: RunOptions): Partial<RunOptions> => ({ mode: { ...mode, lookAhead: { ...LOOK_AHEAD_POLICY, [broken]: false } } });

/** A run that breaks one rule: its policy says so, or what it is given behaves as if it did. */
export const BREAKS: Readonly<Record<Rule, (given: RunOptions, host: TemplateIo) => Partial<RunOptions>>> = {
  1: ({ project }, host) => ({ project: { ...project, templar: new Believing(host) } }),
  2: policy('actsVoidTheirTarget'),
  3: policy('actsMayVoidAll'),
  4: policy('onlyLocal'),
  5: policy('ages'),
  6: ({ project }, host) => ({ project: { ...project, templar: new Careless(host) } }),
  7: policy('withoutEffects'),
  8: policy('stopsAtFlush'),
  9: ({ project }) => ({
    project: {
      ...project,
      playbooks: project.playbooks.map(playbook => ({
        ...playbook,
        plays: playbook.plays.map(play => ({ ...play, strategy: 'free' as const })),
      })),
    },
  }),
  10: ({ connector }) => ({ connector: withoutEnvironment(connector) }),
  11: ({ connector }) => ({ connector: manyMachines(connector) }),
};

/** Takes a value for what it was guessed to be. */
class Believing extends Templar {
  readonly #guessed = new Map<Value, Value>();
  override resolve(value: Value, scope: Scope, options: ResolveOptions = {}): Value {
    if (options.speculative !== true && this.#guessed.has(value)) return this.#guessed.get(value)!;
    const resolved = super.resolve(value, scope, options);
    if (options.speculative === true) this.#guessed.set(value, resolved);
    return resolved;
  }
}

/** Evaluates what differs each time also for a guess. */
class Careless extends Templar {
  override resolve(value: Value, scope: Scope, options: ResolveOptions = {}): Value {
    return super.resolve(value, scope, { ...options, speculative: false });
  }
}

/** What acts gets no environment; what looks keeps it. */
const withoutEnvironment = (connector: Connector): Connector => ({
  connect: async (address, signal) => {
    const connection = await connector.connect(address, signal);
    const without = (script: string): string => (script.includes('kplay:') ? script : script.replace(/^export .*\n/gm, ''));
    return { ...connection, run: request => connection.run({ ...request, script: without(request.script.toString()) }) };
  },
});

/** Each connection leads to a machine of its own, as far as the run can tell. */
const manyMachines = (connector: Connector): Connector => {
  let connections = 0;
  return {
    connect: async (address, signal) => {
      const connection = await connector.connect(address, signal);
      return { ...connection, target: `${connection.target} ${++connections}` };
    },
  };
};
