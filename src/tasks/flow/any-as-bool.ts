import { any } from '../arguments/args.ts';

/** Ansible's `boolean(value, strict=False)`: any value that does not mean true is false. */
export const anyAsBool = any.transform(value => /^\s*(?:y|yes|on|1|true|t|1\.0)\s*$/i.test(String(value)));
