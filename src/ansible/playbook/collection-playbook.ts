import { join } from 'node:path';

/**
 * Where the playbook of a collection may be, whose name is `community.general.site` or, in a directory, `community.general.sub.site`. `roots` hold
 * `ansible_collections`. None for any other name.
 */
export const collectionPlaybooks = (name: string, roots: readonly string[]): readonly string[] => {
  const [, parts = '', extension] = /^(\w+(?:\.\w+)+?)(\.ya?ml)?$/.exec(name) ?? [];
  const [namespace = '', collection = '', ...path] = parts.split('.');
  if (path.length === 0) return [];
  return roots
    .map(root => join(root, 'ansible_collections', namespace, collection, 'playbooks', ...path))
    .flatMap(file => (extension === undefined ? [file, `${file}.yml`, `${file}.yaml`] : [file + extension]));
};

/** The collection that a playbook belongs to, in which its short names are looked for first. */
export const collectionOfPlaybook = (directory: string): readonly string[] => {
  const [, namespace, collection] = /\/ansible_collections\/([^/]+)\/([^/]+)\/playbooks(?:\/|$)/.exec(directory) ?? [];
  return namespace === undefined ? [] : [`${namespace}.${collection}`];
};
