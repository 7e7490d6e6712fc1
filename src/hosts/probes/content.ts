import { hash, randomUUID } from 'node:crypto';
import { LIMITS, limitError } from '../../model/limits/limits.ts';
import { KplayError } from '../../model/errors.ts';
import type { ProbeKind } from '../../model/probe.ts';
import { cached } from '../shell/script-cache.ts';
import { quote, sh } from '../shell/sh.ts';
import { callInChunks, shellPath } from '../shell/path.ts';
import { hasDigest } from './digest.ts';

/**
 * Answers, for each subject, bytes as they are and then a line of a boundary no file can know and a verdict: `+` all bytes, `-` absent or a
 * directory, `!` no regular file or not readable. The boundary comes first.
 */
const split = (stdout: Buffer, subjects: readonly string[]): readonly { verdict: string; bytes: Buffer }[] => {
  const boundary = stdout.subarray(0, stdout.indexOf('\n'));
  let at = boundary.length + 1;
  return subjects.map(() => {
    const end = boundary.length === 0 ? -1 : stdout.indexOf(boundary, at);
    if (end < 0) return { verdict: '?', bytes: Buffer.alloc(0) };
    // A copy, as it outlives the rest of the answer.
    const bytes = Buffer.from(stdout.subarray(at, end));
    at = end + boundary.length + 2;
    return { verdict: stdout.toString('latin1', at - 2, at - 1), bytes };
  });
};
const opening = (boundary: string): string => `kplay_b=${quote(boundary)}
echo "$kplay_b"
`;
const END = `end() { printf '%s%s\\n' "$kplay_b" "$1"; }`;

const isAbsent = (subject: string): string => sh`! [ -e ${shellPath(subject)} ]`;

/** One byte more than the limit is read, which shows that a file is past it. */
const contentUpTo = (name: string, limit: 'content' | 'transfer'): ProbeKind<Buffer | undefined> => {
  const { max } = LIMITS[limit];
  const look = cached(`${END}
look() {
for kplay_p do
if ! [ -e "$kplay_p" ] || [ -d "$kplay_p" ]; then end -
elif [ -f "$kplay_p" ] && head -c ${max + 1} 2>/dev/null <"$kplay_p"; then end +
else end !; fi
done
}`);
  return {
    name,
    looksAt: 'host',
    sharesShell: true,
    script: subjects => `${opening(randomUUID())}${look}${callInChunks('look', subjects)}`,
    confirm: (subject, bytes) => ({ test: bytes ? hasDigest('sha256', subject, hash('sha256', bytes)) : isAbsent(subject) }),
    parse: (stdout, subjects) =>
      split(stdout, subjects).map(({ verdict, bytes }, i): Buffer | undefined | Error => {
        if (verdict === '-') return undefined;
        if (bytes.length > max) return limitError('E_LIMIT', limit, `the size of ${subjects[i]}`);
        return verdict === '+' ? bytes : new KplayError('E_PROBE', `file is not readable: ${subjects[i]}`);
      }),
  };
};

/**
 * All bytes of a file, symlinks followed; undefined where there is nothing or a directory. An Error for what may not be read, or is too
 * large.
 */
export const content = contentUpTo('content', 'content');

/** The same for a file that is only written to disk again, and so may be much larger. */
export const largeContent = contentUpTo('large content', 'transfer');

/** The same for a secret file: its content never appears in an error. */
export const secret: ProbeKind<Buffer | undefined> = { ...content, name: 'secret', secret: true };

/** Longer texts are not fetched for a diff (Ansible's max_diff_size). */
export const MAX_DIFF_BYTES = 104_448;

/** The subject of `oldText`: a file, and the digest (sha256) of the new content. If the file has that, its text is not needed. */
export const oldTextSubject = (sha256: string, path: string): string => `${sha256} ${path}`;

/**
 * For a diff: the present text of a file that does not have the digest. Empty where there is nothing; undefined where it is no text, longer than
 * MAX_DIFF_BYTES, not readable, or has the digest.
 */
export const oldText: ProbeKind<string | undefined> = {
  name: 'old text',
  looksAt: 'host',
  script: subjects => `${opening(randomUUID())}${END}
look() {
if ! [ -e "$2" ]; then end +; return; fi
if [ -f "$2" ] && [ -r "$2" ]; then
case $(sha256sum <"$2" 2>/dev/null) in "$1 "*) ;; *) head -c ${MAX_DIFF_BYTES + 1} -- "$2" && end + && return;; esac
fi
end !
}
${subjects.map(subject => `look ${quote(subject.slice(0, 64))} ${shellPath(subject.slice(65)).text}`).join('\n')}`,
  confirm: (subject, text) => {
    const [wanted, path] = [subject.slice(0, 64), subject.slice(65)];
    if (text === '') return { test: isAbsent(path) };
    return { test: hasDigest('sha256', path, text === undefined ? wanted : hash('sha256', text)) };
  },
  parse: (stdout, subjects) =>
    split(stdout, subjects).map(({ verdict, bytes }) =>
      verdict !== '+' || bytes.length > MAX_DIFF_BYTES || bytes.includes(0) ? undefined : bytes.toString(),
    ),
};
