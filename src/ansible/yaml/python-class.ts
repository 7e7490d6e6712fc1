import { isText, typeName } from '../value/kinds.ts';
import type { Value } from '../value/value.ts';

const CLASSES = { mapping: 'AnsibleMapping', sequence: 'AnsibleSequence', text: 'AnsibleUnicode' } as const;

/** What Python says of the class of a value from YAML, as Ansible's messages do. */
export const pythonClass = (value: Value): string => {
  const kind = value instanceof Map ? 'mapping' : Array.isArray(value) ? 'sequence' : isText(value) ? 'text' : undefined;
  return `<class '${kind ? `ansible.parsing.yaml.objects.${CLASSES[kind]}` : typeName(value)}'>`;
};
