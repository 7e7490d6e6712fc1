import { KplayError } from '../../model/errors.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { parseYamlAll } from '../../ansible/yaml/parse.ts';
import type { Manifest } from './manifest.ts';

/** Parses the objects in a stream of YAML documents, skipping empty ones. E_YAML has the position in `file`. */
export const parseManifests = (text: string, file: string): readonly Manifest[] =>
  parseYamlAll(text, file).flatMap(node => {
    const value = toPlain(node.value);
    // A document may be a list of objects.
    return (Array.isArray(value) ? (value as readonly Manifest[]) : [value]).flatMap((one): readonly Manifest[] => {
      if (one === null) return [];
      if (typeof one === 'object' && !Array.isArray(one)) return [one as Manifest];
      throw new KplayError('E_YAML', 'a Kubernetes object must be a mapping', { at: node.at });
    });
  });
