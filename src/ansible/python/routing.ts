import { existsSync, readFileSync } from '../../model/files/reads.ts';
import type { YamlNode } from '../yaml/node.ts';
import { parseYaml } from '../yaml/parse.ts';

type Kind = 'modules' | 'module_utils' | 'action';

/** Where names of a collection lead today (`plugin_routing` of its meta/runtime.yml). */
export class Routing {
  readonly #file: string;
  #text: string | undefined;
  #root: YamlNode | undefined;
  constructor(file: string) {
    this.#file = file;
  }

  /** The full name that one of its names stands for now; undefined where it stands for itself. */
  redirect(kind: Kind, name: string): string | undefined {
    return this.#said(kind, name, 'redirect');
  }
  /** The action plugin of another name that a module needs. */
  actionOf(name: string): string | undefined {
    return this.#said('modules', name, 'action_plugin') ?? this.redirect('action', name);
  }
  #said(kind: Kind, name: string, what: string): string | undefined {
    // Most names are not in it, and it is long.
    if (!this.#read().includes(name)) return undefined;
    const to = this.#parsed()?.get('plugin_routing')?.get(kind)?.get(name)?.get(what)?.value;
    return typeof to === 'string' ? to : undefined;
  }

  /** What one of its `action_groups` lists: modules, and groups whose modules are in it too. */
  group(name: string): { readonly modules: readonly string[]; readonly groups: readonly string[] } {
    const items = this.#parsed()?.get('action_groups')?.get(name)?.items() ?? [];
    const extended = items.map(item => item.get('metadata')?.get('extend_group')).filter(node => node !== undefined);
    const texts = (nodes: readonly YamlNode[]): readonly string[] =>
      nodes.map(({ value }) => value).filter(value => typeof value === 'string');
    return { modules: texts(items), groups: texts(extended.flatMap(node => (node.kind === 'sequence' ? node.items() : [node]))) };
  }

  #read(): string {
    return this.#text ?? (existsSync(this.#file) ? (this.#text = readFileSync(this.#file, 'utf8')) : '');
  }
  #parsed(): YamlNode | undefined {
    return this.#read() === '' ? undefined : (this.#root ??= parseYaml(this.#read(), this.#file));
  }
}
