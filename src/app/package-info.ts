// Not imported, for the reason given in main.ts.
const { readFileSync } = process.getBuiltinModule('node:fs');

/** Directory and version of the installed package. */
export const packageInfo = (): { readonly home: string; readonly version: string } => {
  const home = `${import.meta.dirname}/../..`;
  const { version } = JSON.parse(readFileSync(`${home}/package.json`, 'utf8')) as { readonly version: string };
  return { home, version };
};
