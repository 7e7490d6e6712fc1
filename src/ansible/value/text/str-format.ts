import { requireDefined, evaluationError } from '../errors.ts';
import { format } from './format.ts';
import { ascii, repr, str } from '../repr.ts';
import { Undefined, type Value } from '../value.ts';

const FIELD = /\{\{|\}\}|\{((?:[^{}!:[]|\[[^\]]*\])*)(?:!([rsa]))?(?::((?:[^{}]|\{[^{}]*\})*))?\}|[{}]/g;
const CONVERSIONS: Readonly<Record<string, (value: Value) => string>> = { s: str, r: repr, a: ascii };

/** How a field's `.name` and `[key]` are reached. */
interface Access {
  readonly attribute: (value: Value, name: string) => Value;
  readonly item: (value: Value, key: Value) => Value;
}

/** Python's text.format(*args, **named). */
export const strFormat = (text: string, args: readonly Value[], named: (name: string) => Value | undefined, access: Access): string => {
  let next = 0;
  const first = (name: string): Value => {
    const value = name === '' ? args[next++] : /^\d+$/.test(name) ? args[Number(name)] : named(name);
    if (value !== undefined) return value;
    if (name !== '' && !/^\d+$/.test(name)) throw evaluationError(`'${name}'`);
    throw evaluationError(`Replacement index ${name === '' ? next - 1 : name} out of range for positional args tuple`);
  };
  const field = (path: string): Value => {
    const [, name = '', rest = ''] = /^([^.[]*)(.*)$/s.exec(path) ?? [];
    let value = requireDefined(first(name));
    for (const [, attribute, key = ''] of rest.matchAll(/\.([^.[]+)|\[([^\]]*)\]/g)) {
      const part = attribute === undefined ? access.item(value, /^\d+$/.test(key) ? Number(key) : key) : access.attribute(value, attribute);
      // Python raises here, so `default` must not hide it.
      if (part instanceof Undefined) throw evaluationError(part.message);
      value = part;
    }
    return value;
  };
  const expand = (template: string): string =>
    template.replace(FIELD, (whole, path: string | undefined, conversion: string = '', spec: string = '') => {
      if (whole === '{{' || whole === '}}') return whole.slice(1);
      if (path === undefined) throw evaluationError(`Single '${whole}' encountered in format string`);
      const value = field(path);
      return format(CONVERSIONS[conversion]?.(value) ?? value, expand(spec));
    });
  return expand(text);
};
