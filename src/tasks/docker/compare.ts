import type { Change, Changes, Plain } from '../../model/module.ts';
import { type Container, dig, type Inspected } from '../../hosts/probes/docker.ts';
import type { RunLine } from './run-line.ts';
import type { ComparisonBase } from './option.ts';
import { isSupported, OPTIONS } from './options.ts';

const strings = (plain: Plain): readonly string[] => (Array.isArray(plain) ? plain.map(String) : []);

/** Entrypoint and command as docker run and the image make them: an entrypoint of the line drops the image's command. */
const programs = (
  { options, command }: RunLine,
  image: Inspected,
): { readonly entrypoint: readonly string[]; readonly command: readonly string[] } => {
  const own = options.get('--entrypoint')?.at(-1);
  const entrypoint = own === undefined ? strings(image['Entrypoint'] ?? null) : own === '' ? [] : [own];
  return { entrypoint, command: command.length === 0 && own === undefined ? strings(image['Cmd'] ?? null) : command };
};

/**
 * What of a container is not as its line says, under the option's name. Everything the line does not say must be as docker and the
 * image leave it, so an option that was taken away shows too.
 */
export const differences = (line: RunLine, name: string, { container = {}, image, engine }: Container): Changes => {
  const config = (dig(image, 'Config') ?? {}) as Inspected;
  const base: ComparisonBase = { container, image: config, engine, name, options: line.options };
  const changes: Change[] = [];
  const compare = (key: string, before: Plain, after: Plain): void => {
    if (JSON.stringify(before) !== JSON.stringify(after)) changes.push({ key, before, after });
  };
  for (const option of OPTIONS) {
    const values = line.options.get(option.name) ?? [];
    const after = option.wanted?.(values, base);
    const before = option.observed?.(base, values);
    if (before !== undefined && after !== undefined && isSupported(option.name, engine, before)) compare(option.name, before, after);
  }
  const { entrypoint, command } = programs(line, config);
  compare('--entrypoint', strings(dig(container, 'Config', 'Entrypoint')), entrypoint);
  compare('command', strings(dig(container, 'Config', 'Cmd')), command);
  return changes;
};

/** Refuses values that docker would refuse, before anything is looked at. */
export const checkValues = (line: RunLine, name: string): void => {
  const base: ComparisonBase = { container: {}, image: {}, engine: {}, name, options: line.options };
  for (const option of OPTIONS) option.wanted?.(line.options.get(option.name) ?? [], base);
};
