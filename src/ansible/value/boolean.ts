import { isNumber, isText, textOf, toNumber } from './kinds.ts';
import type { Value } from './value.ts';

/** Ansible's `boolean(value, strict=False)`. */
export const isYes = (value: Value): boolean =>
  isText(value) ? /^\s*(?:y|yes|on|1|true|t)\s*$/i.test(textOf(value)) : isNumber(value) && toNumber(value) === 1;
