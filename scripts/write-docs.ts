// `npm run docs`: the pages that are made of the code.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { catalog } from '../src/tasks/index.ts';
import { moduleDocs } from './module-docs.ts';
import { withDrawing } from './layers.ts';
import { settingsDocs } from '../src/cli/docs/settings-docs.ts';
import { troubleshootingDocs } from './troubleshooting-docs.ts';
import { variablesDocs } from './variables-docs.ts';

const { get, names } = catalog();
const modules = names().flatMap(name => get(name) ?? []);
const pathOf = (page: string): string => join(import.meta.dirname, '../docs', page);
const write = (page: string, text: string): void => writeFileSync(pathOf(page), text);
write('reference/modules.md', moduleDocs(modules));
write('reference/settings.md', settingsDocs());
write('reference/variables.md', variablesDocs());
write('guides/troubleshooting.md', troubleshootingDocs());
write('contributing/architecture.md', withDrawing(readFileSync(pathOf('contributing/architecture.md'), 'utf8')));
