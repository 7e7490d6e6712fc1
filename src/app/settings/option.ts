import type { ValueType } from './value-types.ts';

/** One option: where it can be set, and its documentation. */
export interface Option<T = unknown> {
  readonly type: ValueType<T>;
  /** On the command line, as commander takes it: `-f, --forks <n>`. Of two long spellings the second is shown. */
  readonly flag?: string;
  /** Another long spelling, which help does not show. */
  readonly alias?: string;
  /** The text in `--help`. */
  readonly help?: string;
  /** Its key in kplay.config.yaml. */
  readonly config?: string;
  /** The section and key in ansible.cfg, and the environment variable. */
  readonly ansible?: readonly [section: string, name: string, variable?: string];
  /** A fallback section and key in ansible.cfg. */
  readonly ansibleFallback?: readonly [section: string, name: string];
  /** The text in docs/reference/settings.md, if it differs from `help`. */
  readonly docs?: string;
  /** The value if no source sets it. */
  readonly default?: T;
  /** A default of the command line alone, which `--help` shows. */
  readonly flagDefault?: T;
  readonly isRequired?: boolean;
  readonly isHidden?: boolean;
  /** Never printed. */
  readonly isSecret?: boolean;
  /** Marks an Ansible option that kplay rejects. The text gives the reason or an alternative. */
  readonly refused?: string;
  /** The keys of options that cannot be combined with this one. */
  readonly conflicts?: readonly string[];
}

/** Options that `--help` lists together, under the heading if there is one. */
export interface OptionGroup<O = Readonly<Record<string, Option>>> {
  readonly heading?: string;
  readonly options: O;
}
export const group = <const O extends Readonly<Record<string, Option>>>(options: O, heading?: string): OptionGroup<O> => ({
  options,
  ...(heading !== undefined && { heading }),
});

type ValueOf<O> = O extends { readonly type: ValueType<infer T> } ? T : never;
/** The values from one source. Options that it does not set are absent. */
export type ValuesOf<O> = { readonly [K in keyof O]?: ValueOf<O[K]> };
/** The values after defaults are applied. */
export type FilledIn<O> = ValuesOf<O> & {
  readonly [K in keyof O as O[K] extends { readonly default: unknown } ? K : never]: ValueOf<O[K]>;
};
