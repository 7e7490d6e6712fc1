import { readFileSync } from 'node:fs';
import { decodeText } from '../../model/text/decode-text.ts';
import { isVaulted } from '../../ansible/vault/envelope.ts';

/** A file's text, for excerpts in errors. Undefined if the file is missing or encrypted, or the source is the command line (`-e`). */
export const readSource = (file: string): string | undefined => {
  try {
    const bytes = readFileSync(file);
    if (isVaulted(bytes)) return undefined;
    return textOf(bytes, file);
  } catch {
    return undefined;
  }
};

/** Decodes an unknown encoding as far as possible. */
const textOf = (bytes: Buffer, file: string): string => {
  try {
    return decodeText(bytes, file);
  } catch {
    return bytes.toString();
  }
};
