/** `from a.b import c, d as e`, `import a.b as c, d`: at the beginning of a line, or behind `try:` and the like. */
const IMPORT =
  /^(?:[ \t]*\w[^\n#'"]*:)?[ \t]*(?:from[ \t]+([.\w]+)[ \t]+import[ \t]*(\([^)]*\)|(?:\\\n|[^\n])*)|import[ \t]+((?:\\\n|[^\n])*))/gm;

const names = (list: string): readonly string[] =>
  list
    .replaceAll(/#[^\n]*|[()\\]/g, '')
    .split(',')
    .flatMap(item => /^[.\w]+/.exec(item.trim()) ?? []);

/**
 * The full names of all that a Python file may import: of `from a import b` both `a` and `a.b`, as only the files tell which of them is a module. What merely
 * looks like an import, in a documentation, does no harm.
 */
export const importsOf = (source: string, packageName: string): readonly string[] =>
  [...source.matchAll(IMPORT)].flatMap(([, from, imported, plain]) => {
    if (plain !== undefined) return names(plain);
    const base = absolute(from!, packageName);
    return [base, ...names(imported!).map(name => `${base}.${name}`)];
  });

/** One dot is the file's own package, each further one the package around it. */
const absolute = (name: string, packageName: string): string => {
  const dots = /^\.*/.exec(name)![0].length;
  if (dots === 0) return name;
  const parents = packageName.split('.').slice(0, dots === 1 ? undefined : 1 - dots);
  return [...parents, ...(name.length > dots ? [name.slice(dots)] : [])].join('.');
};
