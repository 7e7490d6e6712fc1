import { closeSync, existsSync, fstatSync, openSync, readdirSync, readFileSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { parseJson, parsePlain } from '../../model/json.ts';
import { isLogName } from './retention.ts';
import { type End, FORMAT, type Head, MODE } from './format.ts';

/** A run as described by the first and last lines of its journal. */
export interface RecordedRun {
  readonly path: string;
  readonly head: Head;
  readonly end: End | undefined;
  /** Writing the journal failed, and the run continued. */
  readonly isTruncated: boolean;
}
export interface InvocationLines {
  readonly head: Head;
  readonly lines: object[];
  end?: End;
}

const HEAD_BYTES = 4096;
const END_BYTES = 256;

/** Newest first. Each file is opened only when the iteration reaches it. */
export function* recordedRuns(directory: string, id = ''): Generator<RecordedRun> {
  const names = reading(directory, () => (existsSync(directory) ? readdirSync(directory) : []));
  const seconds = Map.groupBy(names.filter(name => isLogName(name) && name.includes(`Z-${id}`)).toSorted(), name => name.split('Z-')[0]);
  for (const together of [...seconds.values()].toReversed())
    yield* together.flatMap(name => readRecordedRun(join(directory, name)) ?? []).toSorted((a, b) => (a.head.time < b.head.time ? 1 : -1));
}

/** Undefined if the run was killed before it wrote a line, and therefore before it did anything. */
const readRecordedRun = (path: string): RecordedRun | undefined =>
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
      const isTruncated = (mode & MODE.complete) === MODE.truncated;
      return head?.type === 'journal' ? { path, head, end: last?.type === 'end' ? last : undefined, isTruncated } : undefined;
    } finally {
      closeSync(file);
    }
  });

/** Finds a run by a prefix of its ID. Throws E_USAGE. */
export const findRun = (directory: string, id: string): RecordedRun => {
  const [run, other] = id === '' ? [] : recordedRuns(directory, id);
  if (run && !other) return run;
  throw new KplayError('E_USAGE', run ? `several run IDs start with ${id}` : `run ${id} was not found in ${directory}`, {
    hint: 'list runs with: kplay runs',
  });
};

/** Only the last line of an invocation may be incomplete. If any other is, the run's state is unknown, and it throws E_FILE. */
export const readInvocations = ({ path }: RecordedRun): readonly InvocationLines[] => {
  const invocations: InvocationLines[] = [];
  let torn: number | undefined;
  for (const [index, text] of reading(path, () => readFileSync(path, 'utf8'))
    .split('\n')
    .entries()) {
    if (text === '') continue;
    const line = parseJson(text, parsePlain) as Head | End | { readonly type?: undefined } | undefined;
    if (line?.type === undefined) torn ??= index + 1;
    else if (line.type === 'journal') {
      if (line.format > FORMAT)
        throw new KplayError('E_FILE', `the journal ${path} has the newer format ${line.format}`, {
          hint: `upgrade to kplay ${line.version} or later`,
        });
      invocations.push({ head: line, lines: [] });
      torn = undefined;
    } else if (torn !== undefined)
      throw new KplayError('E_FILE', `line ${torn} of the journal ${path} is corrupt`, { hint: 'run the playbook again without --resume' });
    else if (line.type === 'end') invocations.at(-1)!.end = line;
    else invocations.at(-1)!.lines.push(line);
  }
  return invocations;
};

const reading = <T>(path: string, read: () => T): T => {
  try {
    return read();
  } catch (cause) {
    throw new KplayError('E_FILE', `cannot read ${path}`, { cause });
  }
};
