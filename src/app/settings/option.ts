import type { ValueType } from './value-types.ts';

/** One option: every place where it may be set, and what is said of it there. */
export interface Option<T = unknown> {
  readonly type: ValueType<T>;
  /** On the command line, as commander takes it: `-f, --forks <n>`. Of two long spellings the second is shown. */
  readonly flag?: string;
  /** Another long spelling, which help does not show. */
  readonly alias?: string;
  /** What `--help` says. */
  readonly help?: string;
  /** Its key in kplay.config.yaml. */
  readonly config?: string;
  /** Section and name in ansible.cfg, and the variable of the environment. */
  readonly ansible?: readonly [section: string, name: string, variable?: string];
  /** Another place in ansible.cfg, read if it is not at the first. */
  readonly ansibleToo?: readonly [section: string, name: string];
  /** What docs/reference/settings.md says, where that is not what `--help` says. */
  readonly docs?: string;
  /** What holds where it is set nowhere. */
  readonly default?: T;
  /** A default of the command line alone, which `--help` shows. */
  readonly flagDefault?: T;
  readonly isRequired?: boolean;
  readonly isHidden?: boolean;
  /** Never printed. */
  readonly isSecret?: boolean;
  /** Ansible has it and kplay has not; why, or what there is instead. */
  readonly refused?: string;
  /** Options, by their names here, that may not be given with it. */
  readonly conflicts?: readonly string[];
}

/** Options that stand together on a page of help, beneath the heading if there is one. */
export interface OptionGroup<O = Readonly<Record<string, Option>>> {
  readonly heading?: string;
  readonly options: O;
}
export const group = <const O extends Readonly<Record<string, Option>>>(options: O, heading?: string): OptionGroup<O> => ({
  options,
  ...(heading !== undefined && { heading }),
});

type ValueOf<O> = O extends { readonly type: ValueType<infer T> } ? T : never;
/** What one place says of options; one that is not set there is absent. */
export type ValuesOf<O> = { readonly [K in keyof O]?: ValueOf<O[K]> };
/** The same once defaults are filled in. */
export type FilledIn<O> = ValuesOf<O> & {
  readonly [K in keyof O as O[K] extends { readonly default: unknown } ? K : never]: ValueOf<O[K]>;
};
