import { join } from 'node:path';
import { existsSync, readFileSync } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import type { DocumentedOptions } from '../../model/catalog.ts';
import { parseYaml } from '../yaml/parse.ts';
import type { YamlNode } from '../yaml/node.ts';
import { str } from '../value/repr.ts';
import type { FoundAction, FoundModule, ModuleFinder } from './finder.ts';

/** A text of a Python file that is YAML, as the documentation of modules and of what they share is. */
const documentation = (file: string, variable: string): YamlNode | undefined => {
  if (!existsSync(file)) return undefined;
  const text = new RegExp(String.raw`^\s*${variable}\s*=\s*r?("""|''')([^]*?)\1`, 'm').exec(readFileSync(file, 'utf8'))?.[2];
  try {
    return text === undefined ? undefined : parseYaml(text, file);
  } catch (error) {
    if (error instanceof KplayError) return undefined;
    throw error;
  }
};

/** A text, or a list of them. */
export const textsIn = (node: YamlNode | undefined): readonly string[] =>
  node === undefined || node.value === null ? [] : node.kind === 'scalar' ? [str(node.value)] : node.items().map(item => str(item.value));

/** `files` is ansible-core's, `community.docker.docker.api_documentation` a collection's, in a variable of its own. */
const fragment = (name: string, finder: ModuleFinder): YamlNode | undefined => {
  const parts = name.split('.');
  const [file = '', variable = 'DOCUMENTATION'] = parts.length > 2 ? parts.slice(2) : parts;
  const directory = parts.length > 2 ? finder.collection(parts.slice(0, 2).join('.')) : join(finder.ansible ?? '', 'ansible');
  return documentation(join(directory ?? '', 'plugins/doc_fragments', `${file}.py`), variable.toUpperCase());
};

/** What a module says of itself, and then what of that it shares with others. Empty where it says nothing. */
export const documentationOf = (found: FoundModule | FoundAction, finder: ModuleFinder): readonly YamlNode[] => {
  const [namespace, collection, ...rest] = found.name.split('.');
  const directory = found.name.startsWith('ansible.builtin.')
    ? join(finder.ansible ?? '', 'ansible/modules')
    : join(finder.collection(`${namespace}.${collection}`) ?? '', 'plugins/modules');
  const own = documentation('file' in found ? found.file : join(directory, `${join(...rest)}.py`), 'DOCUMENTATION');
  const shared = textsIn(own?.get('extends_documentation_fragment')).map(name => fragment(name, finder));
  return [own, ...shared].filter(root => root !== undefined);
};

/** The values that an option takes, where they are listed. */
export const choicesOf = (option: YamlNode): readonly string[] | undefined => {
  const choices = option.get('choices');
  if (choices === undefined) return undefined;
  return choices.kind === 'mapping' ? choices.entries().map(entry => str(entry.key.value)) : textsIn(choices);
};

/** The options that a module documents, by all their names. */
export const documentedOptions = (found: FoundModule | FoundAction, finder: ModuleFinder): DocumentedOptions =>
  new Map(
    documentationOf(found, finder).flatMap(root =>
      (root.get('options')?.entries() ?? []).flatMap(({ key, value }) =>
        [str(key.value), ...textsIn(value.get('aliases'))].map(name => [name, choicesOf(value)] as const),
      ),
    ),
  );
