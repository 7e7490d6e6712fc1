// Run by the build, in the package's folder: the schemas and the manual page as files in the given folder.
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeDirectory } from '../src/model/files/make-directory.ts';
import { COMMANDS } from '../src/cli/command-tree/index.ts';
import { SCHEMAS } from '../src/cli/editors/choices.ts';
import { schemaText } from '../src/cli/editors/schema/print.ts';
import { manualPage } from '../src/cli/docs/manual-page.ts';

const [folder = 'dist'] = process.argv.slice(2);
const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly version: string };

const write = (name: string, text: string): void => {
  makeDirectory(dirname(join(folder, name)));
  writeFileSync(join(folder, name), text);
};
for (const name of SCHEMAS) write(`schemas/${name}.json`, schemaText(name));
write('man/kplay.1', manualPage(COMMANDS, { version, env: process.env }));
