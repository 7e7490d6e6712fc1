import { isText } from '../../value/kinds.ts';
import { UnsafeText } from '../../value/unsafe.ts';
import { VaultedText } from '../../value/vaulted.ts';
import type { Value } from '../../value/value.ts';
import type { Frame } from '../evaluation.ts';
import type { Expression } from '../language/ast.ts';

/** The variable that an expression reads, or reads something in. */
const variableOf = (node: Expression): string | undefined => {
  if (node.kind === 'attribute' || node.kind === 'item') return variableOf(node.object);
  return node.kind === 'name' ? node.name : undefined;
};

/** What `type_debug` calls a text: in Python the class of a text tells where it came from. Undefined for all else, and for text that was just made. */
export const textClassOf = (input: Expression, keepsTypes: boolean): ((value: Value, frame: Frame) => string | undefined) => {
  const looksUp = input.kind === 'call' && input.callee.kind === 'name' && input.callee.name === 'lookup';
  if (looksUp) return value => (typeof value === 'string' ? 'AnsibleUnsafeText' : undefined);
  const name = variableOf(input);
  return (value, frame) => {
    if (name === undefined || !isText(value) || value instanceof VaultedText || frame.own(name) !== undefined) return undefined;
    const known = value instanceof UnsafeText ? 'AnsibleUnsafeText' : frame.instance.context.scope.textClass?.(name, keepsTypes);
    if (typeof value === 'string' || value instanceof UnsafeText) return known;
    return known === 'AnsibleUnsafeText' && value.typeName === 'NativeJinjaText' ? 'NativeJinjaUnsafeText' : undefined;
  };
};
