import { ModuleFinder } from '../../ansible/python/finder.ts';
import { choicesOf, documentationOf, textsIn } from '../../ansible/python/documentation.ts';
import { InstalledAnsible } from '../../ansible/python/installation.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { str } from '../../ansible/value/repr.ts';
import type { YamlNode } from '../../ansible/yaml/node.ts';
import type { Settings } from '../../app/settings/settings.ts';
import type { System } from '../../app/system.ts';
import type { ModulePage } from './module-arguments.ts';

/** A third-party module's own documentation. Undefined if the module is not found or has none. */
export const thirdPartyDocs = (
  name: string,
  { collectionsPath, ansiblePython }: Pick<Settings, 'collectionsPath' | 'ansiblePython'>,
  { env }: Pick<System, 'env'>,
): ModulePage | undefined => {
  const ansible = new InstalledAnsible(env, ansiblePython);
  const finder = new ModuleFinder(collectionsPath, () => ansible.found?.packages);
  const found = finder.foreign(name);
  const [own, ...shared] = found ? documentationOf(found, finder) : [];
  if (!found || !own) return undefined;
  const options = [own, ...shared].flatMap(root => root.get('options')?.entries() ?? []);
  return {
    name: found.name,
    summary: textOf(own.get('short_description')),
    notes: textsIn(own.get('description')).map(unmarked),
    arguments: options.map(({ key, value }) => {
      const given = value.get('default')?.value;
      return {
        names: [str(key.value), ...textsIn(value.get('aliases'))],
        isRequired: value.get('required')?.value === true,
        ...(given !== undefined && given !== null && { default: typeof given === 'string' ? given : JSON.stringify(toPlain(given)) }),
        description: textOf(value.get('description')),
        choices: choicesOf(value) ?? [],
      };
    }),
  };
};

const textOf = (node: YamlNode | undefined): string => unmarked(textsIn(node).join(' '));
/** Removes Ansible's markup: `C(text)`, `O(name=value)`, `L(text,url)`, `M(module)` and so on. */
const unmarked = (text: string): string =>
  text.replaceAll(/\b(?:[BCEIMOPUV]|RV)\(((?:\\.|[^()\\]|\([^()]*\))*)\)/g, '$1').replaceAll(/\b[LR]\(([^,()]*),[^()]*\)/g, '$1');
