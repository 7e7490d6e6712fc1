import { createHash, randomBytes } from 'node:crypto';
import { posix } from 'node:path';
import type { Input, Output } from '../../model/module.ts';
import { trackTempDirectoryAs, tempMarkerName, TEMP_PREFIX } from '../../hosts/shell/temp-files.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';

/** How long a partial upload is kept for a run that sends the rest. */
const KEPT_SECONDS = 86_400;

/**
 * When the connection breaks, what has arrived of a large file stays beside its destination, and the next run sends the rest. Its name can be found only
 * while nobody writes to it: a run that resumes it renames it first.
 */
export class PartialUpload {
  readonly #directory: string;
  readonly #sizeBytes: number;
  /** Identify the file by its name and the digest of its content. */
  readonly #name: string;
  readonly #sha: string;
  /** The end of its name while this run writes to it. */
  readonly #uploadId = randomBytes(12).toString('hex');

  constructor(path: string, sha256: string, sizeBytes: number) {
    this.#directory = posix.dirname(path);
    this.#name = createHash('sha256').update(posix.basename(path)).digest('hex').slice(0, 12);
    this.#sha = sha256.slice(0, 16);
    this.#sizeBytes = sizeBytes;
  }

  /** A script that takes over an earlier partial upload and prints its size, or nothing if there is none. Those of other versions of the file are removed. */
  resumeScript(): string {
    return sh`set -e
${raw(this.#definePrivate())}
is_private || exit 0
new=$dir/${TEMP_PREFIX}${this.#uploadId}
for old in "$dir"/.kplay.*.part.${this.#name}.*; do
[ -e "$old" ] || continue
case $old in
*.${this.#sha}) mv -f -- "$old" "$new" 2>/dev/null || : ;;
*) rm -f -- "$old" ;;
esac
till=${raw('${old%.part.*}')}
[ -z "$_kf" ] || rm -f -- "${raw('${_kf%/*}/.kplay.${till##*.}')}.part."${tempMarkerName(this.#directory)}
done
[ -e "$new" ] || exit 0
if [ "$(stat -c '%f %u %h' -- "$new")" = "8180 $(id -u) 1" ] && [ "$(stat -c %s -- "$new")" -le ${this.#sizeBytes} ]; then
stat -c %s -- "$new"
else
rm -f -- "$new"
fi`;
  }

  /** A script that opens the partial upload as `$new`, on descriptor 3, to append to it. If there is none, `otherwise` creates a new file. */
  openScript(otherwise: string): string {
    return sh`new=${this.#directory}/${TEMP_PREFIX}${this.#uploadId}
if [ -e "$new" ]; then
made=$new
exec 3>>"$new"
else
${raw(otherwise)}
fi`;
  }

  /** A script that keeps `$new`, which has `$arrived` bytes, for the next run; unless it is complete, as its content is wrong then. */
  keepScript(): string {
    return sh`${raw(this.#definePrivate())}
if [ "$arrived" -lt ${this.#sizeBytes} ] && is_private; then
till=$(($(date +%s) + ${KEPT_SECONDS}))
${raw(trackTempDirectoryAs('${_kf%/*}/.kplay.$till.part.', this.#directory))}
mv -f -- "$new" "$dir/.kplay.$till.part."${this.#name}.${this.#sha}
fi`;
  }

  /** The rest to send, by the size that `resumeScript` has printed. */
  remainingInput({ sizeBytes, open }: Exclude<Input, Uint8Array>, { stdout }: Output): Input {
    const there = Number.parseInt(stdout.toString(), 10) || 0;
    return { sizeBytes: sizeBytes - there, open: () => open(there) };
  }

  /**
   * The shell function `is_private`: only root and the present user can put something else in the directory, or move a directory on the way there. Anywhere
   * else nothing is kept.
   */
  #definePrivate(): string {
    return sh`dir=${this.#directory}
is_private() {
at=$(cd -P -- "$dir" 2>/dev/null && pwd -P) || return 1
last=$at mine=$(id -u)
while :; do
set -- $(stat -c '%u %a' -- "$at" 2>/dev/null)
[ "$1" = 0 ] || [ "$1" = "$mine" ] || return 1
case $2 in
1???) [ "$at" != "$last" ] || return 1 ;;
*[2367]? | *[2367]) return 1 ;;
esac
[ "$at" != / ] || return 0
at=${raw('${at%/*}')}
at=${raw('${at:-/}')}
done
}`;
  }
}
