import { type ErrorCode, type ErrorFacts, KplayError } from '../errors.ts';

const MIB = 1 << 20;

interface Limit {
  readonly max: number;
  /** What is counted, in the plural. Bytes are shown as MiB. */
  readonly unit: string;
  readonly hint: string;
}

/** Every limit on what users, hosts and servers give to kplay. docs/reference/limits.md has a row for each, which a test checks. */
export const LIMITS = {
  dataDepth: { max: 500, unit: 'levels', hint: 'flatten the data; check that it does not contain itself' },
  dataItems: { max: 10_000_000, unit: 'values', hint: 'check the sizes that are multiplied here, or split the data' },
  textLength: { max: 250_000_000, unit: 'characters', hint: 'keep large data in a file, and copy or fetch that' },
  integerBits: { max: 1_000_000, unit: 'bits', hint: 'check the exponent' },
  expressionDepth: { max: 200, unit: 'levels', hint: 'move parts of it into variables' },
  expressionChain: { max: 1000, unit: 'operations', hint: 'move parts of it into variables, or use a list and a filter' },
  templateDepth: { max: 250, unit: 'levels', hint: 'check that the recursion has a condition that ends it' },
  templateSteps: { max: 10_000_000, unit: 'steps', hint: 'check the sizes of nested loops, and recursive macros' },
  importDepth: { max: 100, unit: 'levels', hint: '`when` does not end a recursive import: use include_tasks or include_role' },
  imports: { max: 50_000, unit: 'imports', hint: 'check for files or roles that import each other several times' },
  includeDepth: { max: 500, unit: 'levels', hint: 'check that a `when` ends the recursion; to repeat a task, use `until` or `loop`' },
  hosts: { max: 200_000, unit: 'hosts', hint: 'check the bounds of the host ranges' },
  output: { max: 128 * MIB, unit: 'bytes', hint: 'redirect the output to a file on the host, and fetch that' },
  content: { max: 120 * MIB, unit: 'bytes', hint: 'transfer large files with fetch, copy or get_url' },
  transfer: { max: 2000 * MIB, unit: 'bytes', hint: 'split the file, or transfer it with rsync' },
  galaxyArchive: { max: 512 * MIB, unit: 'bytes', hint: 'check that the source is a role or a collection' },
  galaxyPages: { max: 1000, unit: 'pages', hint: 'check the URL of the Galaxy server' },
  galaxyStall: { max: 60, unit: 'seconds', hint: 'retry, or allow more time with --timeout' },
  artifactStall: { max: 30, unit: 'seconds', hint: 'retry, or use a mirror' },
} as const satisfies Readonly<Record<string, Limit>>;
export type LimitName = keyof typeof LIMITS;

/** `500 levels`, `128 MiB`. */
export const limitText = (name: LimitName): string => {
  const { max, unit } = LIMITS[name];
  const [count, shown] = unit === 'bytes' ? [max / MIB, 'MiB'] : [max, unit];
  return `${String(count).replace(/\B(?=(?:\d{3})+$)/g, ',')} ${shown}`;
};

/**
 * `subject` begins the sentence. The code is that of other mistakes in the same place, so that the same things fail and the exit code is
 * the same.
 */
export const limitError = (code: ErrorCode, name: LimitName, subject: string, facts: ErrorFacts = {}): KplayError =>
  new KplayError(code, `${subject} exceeds the limit of ${limitText(name)}`, {
    hint: `${LIMITS[name].hint} (docs/reference/limits.md)`,
    ...facts,
  });

/** Throws if `count` is past the limit. */
export const checkLimit = (code: ErrorCode, name: LimitName, subject: string, count: number): void => {
  if (count > LIMITS[name].max) throw limitError(code, name, subject);
};

/**
 * Input that is within each limit can still pass one of V8's own, on the call stack and on the length of strings and arrays. That is bad
 * input and no bug: it becomes a known error. Any other error is returned as it is.
 */
export const withRuntimeLimits = (error: unknown, code: ErrorCode = 'E_LIMIT'): unknown => {
  if (!(error instanceof Error) || error instanceof KplayError) return error;
  const known = (message: string, name: LimitName): KplayError =>
    new KplayError(code, message, { cause: error, hint: `${LIMITS[name].hint} (docs/reference/limits.md)` });
  if (error.message.startsWith('Maximum call stack size'))
    return known('recursive loop detected, or nesting too deep: it exceeds the limit of the call stack', 'templateDepth');
  const isTooLong = /^(?:Invalid (?:string|array) length|Cannot create a string longer|Maximum BigInt size)/.test(error.message);
  return isTooLong ? known('a value is too large: it exceeds the limit of Node.js', 'textLength') : error;
};
