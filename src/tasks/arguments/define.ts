import type { z } from 'zod';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import type { Action, AnyPlan, ApiModule, Change, Changes, Module, Plain } from '../../model/module.ts';
import type { AnyModule } from '../../model/catalog.ts';

type Optional = 'kind' | 'prepare' | 'result' | 'checkMode';
/** What a module's author writes. */
export type Definition<Args extends z.ZodObject, Seen, Ready = z.output<Args>, Plan extends AnyPlan = Changes> = Omit<
  Module<Args, Seen, Ready, Plan>,
  Optional
> &
  Partial<Pick<Module<Args, Seen, Ready, Plan>, 'result' | 'checkMode'>>;

/** A module whose arguments need no preparation. `Seen` and `Plan` first, so that the rest is inferred. */
export const defineModule =
  <Seen, Plan extends AnyPlan = Changes>() =>
  <Args extends z.ZodObject>(module: Definition<Args, Seen, z.output<Args>, Plan>): Module<Args, Seen, z.output<Args>, Plan> => ({
    kind: 'module',
    checkMode: 'full',
    prepare: args => args,
    result: () => ({}),
    ...module,
  });

/** A module that reads controller files (or anything else) before it can say what it wants. */
export const definePrepared =
  <Seen, Ready, Plan extends AnyPlan = Changes>() =>
  <Args extends z.ZodObject>(
    module: Definition<Args, Seen, Ready, Plan> & Pick<Module<Args, Seen, Ready, Plan>, 'prepare'>,
  ): Module<Args, Seen, Ready, Plan> => ({ kind: 'module', checkMode: 'full', result: () => ({}), ...module });

export const defineAction = <Args extends z.ZodObject>(action: Omit<Action<Args>, 'kind'>): Action<Args> => ({ kind: 'action', ...action });

/** A module that speaks to an API. */
export const defineApi = <Args extends z.ZodObject, Api extends Disposable, Seen, Done, Ready>(
  module: Omit<ApiModule<Args, Api, Seen, Done, Ready>, 'kind'>,
): ApiModule<Args, Api, Seen, Done, Ready> => ({ kind: 'api', ...module });

/** The `connect` of a module that keeps no client between requests. */
export const keepTunnel = (_ready: unknown, tunnel: ApiTunnel): Promise<{ readonly tunnel: ApiTunnel } & Disposable> =>
  Promise.resolve({ tunnel, [Symbol.dispose]: () => undefined });

/** The registry holds modules of all shapes; each one's types were checked by `defineModule`. */
export const anyModule = (module: unknown): AnyModule => module as AnyModule;

/** Wanted values that are stated and differ. An unstated (undefined) want never differs. */
export const differing = (before: object, want: Readonly<Record<string, Plain | undefined>>): Changes => {
  const old = new Map<string, Plain>(Object.entries(before));
  return Object.entries(want).flatMap(([key, after]): Change[] =>
    after === undefined || after === old.get(key) ? [] : [{ key, before: old.get(key) ?? null, after }],
  );
};
