import { closeSync, existsSync, fstatSync, openSync, readdirSync, readFileSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { parseJson, parsePlain } from '../../model/json.ts';
import { isLogName } from '../../app/output/run-logs.ts';
import { type End, FORMAT, type Head, MODE } from './format.ts';

/** What the first and the last line of a journal tell. */
export interface KeptRun {
  readonly path: string;
  readonly head: Head;
  readonly end: End | undefined;
  /** Writing it failed, and the run went on. */
  readonly isCut: boolean;
}
export interface SittingLines {
  readonly head: Head;
  readonly lines: object[];
  end?: End;
}

const HEAD_BYTES = 4096;
const END_BYTES = 256;

/** The latest first. Each file is opened only when it is asked for. */
export function* keptRuns(folder: string, id = ''): Generator<KeptRun> {
  const names = reading(folder, () => (existsSync(folder) ? readdirSync(folder) : []));
  const seconds = Map.groupBy(names.filter(name => isLogName(name) && name.includes(`Z-${id}`)).toSorted(), name => name.split('Z-')[0]);
  for (const together of [...seconds.values()].toReversed())
    yield* together.flatMap(name => keptRun(join(folder, name)) ?? []).toSorted((a, b) => (a.head.time < b.head.time ? 1 : -1));
}

/** Undefined where the run was killed before it wrote a line, and so before it did anything. */
const keptRun = (path: string): KeptRun | undefined =>
  reading(path, () => {
    const file = openSync(path, 'r');
    try {
      const { size, mode } = fstatSync(file);
      const part = (from: number, bytes: number): readonly string[] => {
        const buffer = Buffer.allocUnsafe(bytes);
        return buffer.toString('utf8', 0, readSync(file, buffer, 0, bytes, from)).split('\n');
      };
      const first = part(0, HEAD_BYTES);
      const head = parseJson((first.length > 1 ? first : part(0, size))[0]!) as Head | undefined;
      const last = parseJson(part(Math.max(0, size - END_BYTES), END_BYTES).at(-2) ?? '') as End | undefined;
      const isCut = (mode & MODE.whole) === MODE.cut;
      return head?.type === 'journal' ? { path, head, end: last?.type === 'end' ? last : undefined, isCut } : undefined;
    } finally {
      closeSync(file);
    }
  });

/** By the first letters of its id. Throws E_USAGE. */
export const runNamed = (folder: string, id: string): KeptRun => {
  const [run, other] = id === '' ? [] : keptRuns(folder, id);
  if (run && !other) return run;
  throw new KplayError('E_USAGE', run ? `several runs begin with ${id}` : `there is no run ${id} in ${folder}`, {
    hint: 'kplay runs lists them',
  });
};

/** Only the last line of a sitting may be torn: without any other, nobody knows what was done. Throws E_FILE. */
export const sittingsOf = ({ path }: KeptRun): readonly SittingLines[] => {
  const sittings: SittingLines[] = [];
  let torn: number | undefined;
  for (const [index, text] of reading(path, () => readFileSync(path, 'utf8'))
    .split('\n')
    .entries()) {
    if (text === '') continue;
    const line = parseJson(text, parsePlain) as Head | End | { readonly type?: undefined } | undefined;
    if (line?.type === undefined) torn ??= index + 1;
    else if (line.type === 'journal') {
      if (line.format > FORMAT)
        throw new KplayError('E_FILE', `the journal ${path} is of format ${line.format}`, { hint: `kplay ${line.version} reads it` });
      sittings.push({ head: line, lines: [] });
      torn = undefined;
    } else if (torn !== undefined)
      throw new KplayError('E_FILE', `line ${torn} of the journal ${path} is damaged`, { hint: 'run the playbook anew' });
    else if (line.type === 'end') sittings.at(-1)!.end = line;
    else sittings.at(-1)!.lines.push(line);
  }
  return sittings;
};

const reading = <T>(path: string, read: () => T): T => {
  try {
    return read();
  } catch (cause) {
    throw new KplayError('E_FILE', `cannot read ${path}`, { cause });
  }
};
