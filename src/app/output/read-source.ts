import { readFileSync } from 'node:fs';
import { decodeText } from '../../model/text/decode-text.ts';
import { isVaulted } from '../../ansible/vault/envelope.ts';

/** A file's text, to show lines of it beside errors. Undefined when it is gone, never was a file (`-e` on the command line) or is encrypted. */
export const readSource = (file: string): string | undefined => {
  try {
    const bytes = readFileSync(file);
    if (isVaulted(bytes)) return undefined;
    return textOf(bytes, file);
  } catch {
    return undefined;
  }
};

/** Of a file in an unknown encoding: as much as can be read. */
const textOf = (bytes: Buffer, file: string): string => {
  try {
    return decodeText(bytes, file);
  } catch {
    return bytes.toString();
  }
};
