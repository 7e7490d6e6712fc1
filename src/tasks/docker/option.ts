import { isFields } from '../../model/json.ts';
import type { Plain } from '../../model/module.ts';
import { dig, type Engine, type Inspected } from '../../hosts/probes/docker.ts';
import * as value from './values.ts';

/** What an option of docker run is, and the kinds that most of them are of. */

/** What a container is compared with, besides its `docker run` line. */
export interface ComparisonBase {
  readonly container: Inspected;
  /** Config of the container's image, which has the values for options that are not given. */
  readonly image: Inspected;
  readonly engine: Engine;
  readonly name: string;
  readonly options: ReadonlyMap<string, readonly string[]>;
}
type Texts = readonly string[];

/** An option of docker run: its syntax, its wanted value, and its value in a container. Both values have the same canonical form. */
export interface Option {
  readonly name: string;
  readonly also?: readonly string[];
  readonly takes: 'nothing' | 'one' | 'many';
  readonly refused?: string;
  /** Undefined: not compared, for example if the daemon's default cannot be told from a given value. */
  wanted?(values: Texts, base: ComparisonBase): Plain | undefined;
  observed?(base: ComparisonBase, values: Texts): Plain;
}

export type Path = readonly string[];
export const at = ({ container }: ComparisonBase, path: Path): Plain => dig(container, ...path);
export const host = (key: string): Path => ['HostConfig', key];
export const config = (key: string): Path => ['Config', key];
export const string = (plain: Plain): string => (plain === null ? '' : String(plain));
export const strings = (plain: Plain): string[] => (Array.isArray(plain) ? plain.map(item => string(item as Plain)) : []);
export const record = (plain: Plain): Readonly<Record<string, Plain>> => (isFields(plain) ? plain : {});
export const items = (plain: Plain): readonly Plain[] => (Array.isArray(plain) ? (plain as readonly Plain[]) : []);
export const last = (values: Texts): string => values.at(-1) ?? '';
export const sorted = (values: Iterable<string>): readonly string[] => [...new Set(values)].toSorted();
export const unchanged = (text: string): string => text;
export const byKey = (map: Readonly<Record<string, Plain>>): Readonly<Record<string, Plain>> =>
  Object.fromEntries(Object.entries(map).toSorted(([a], [b]) => (a < b ? -1 : 1)));

export const flag = (name: string, path: Path, ...also: readonly string[]): Option => ({
  name,
  also,
  takes: 'nothing',
  wanted: values => last(values) === 'true',
  observed: base => at(base, path) === true,
});
export const text = (name: string, path: Path, norm = unchanged, ...also: readonly string[]): Option => ({
  name,
  also,
  takes: 'one',
  wanted: values => norm(last(values)),
  observed: base => norm(string(at(base, path))),
});
/** A text with a default from the image. */
export const fromImage = (name: string, key: string, norm = unchanged, ...also: readonly string[]): Option => ({
  ...text(name, config(key), norm, ...also),
  wanted: (values, { image }) => norm(values.length > 0 ? last(values) : string(image[key] ?? null)),
});
export const count = (name: string, key: string, read: (value: string) => number = value.number, ...also: readonly string[]): Option => ({
  name,
  also,
  takes: 'one',
  wanted: values => (values.length > 0 ? read(last(values)) : 0),
  observed: base => Number(at(base, host(key)) ?? 0),
});
/** A number whose default the daemon chooses. */
export const countIfGiven = (name: string, path: Path, read: (value: string) => number): Option => ({
  name,
  takes: 'one',
  wanted: values => (values.length > 0 ? read(last(values)) : undefined),
  observed: base => Number(at(base, path) ?? 0),
});
export const set = (name: string, path: Path, norm = unchanged, ...also: readonly string[]): Option => ({
  name,
  also,
  takes: 'many',
  wanted: values => sorted(values.map(norm)),
  observed: base => sorted(strings(at(base, path)).map(norm)),
});
export const ordered = (name: string, path: Path, norm = unchanged): Option => ({
  name,
  takes: 'many',
  wanted: values => values.map(norm),
  observed: base => strings(at(base, path)).map(norm),
});
export const map = (name: string, path: Path): Option => ({
  name,
  takes: 'many',
  wanted: values => byKey(value.pairs(values)),
  observed: base => byKey(record(at(base, path))),
});
/** Accepted and not compared: it does not change the container. */
export const notCompared = (name: string, takes: Option['takes'], ...also: readonly string[]): Option => ({ name, also, takes });
export const refused = (name: string, why: string, ...also: readonly string[]): Option => ({ name, also, takes: 'one', refused: why });

export const throttle = (name: string, key: string, field: string, read: (value: string) => number): Option => ({
  name,
  takes: 'many',
  wanted: values => sorted(values.map(entry => entry.replace(/:([^:]*)$/, (_, size: string) => `:${read(size)}`))),
  observed: base => sorted(items(at(base, host(key))).map(entry => `${string(dig(entry, 'Path'))}:${string(dig(entry, field))}`)),
});

export const ifGiven = (option: Option): Option => ({
  ...option,
  wanted: (values, base) => (values.length > 0 ? option.wanted?.(values, base) : undefined),
});
