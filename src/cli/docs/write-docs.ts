// `npm run docs`: the pages that are made of the code.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { catalog } from '../../tasks/index.ts';
import { moduleDocs } from './module-docs.ts';
import { withDrawing } from './rooms.ts';
import { settingsDocs } from './settings-docs.ts';
import { variablesDocs } from './variables-docs.ts';

const { get, names } = catalog();
const modules = names().flatMap(name => get(name) ?? []);
const pathOf = (page: string): string => join(import.meta.dirname, '../../../docs', page);
const write = (page: string, text: string): void => writeFileSync(pathOf(page), text);
write('modules.md', moduleDocs(modules));
write('settings.md', settingsDocs());
write('variables.md', variablesDocs());
write('architecture.md', withDrawing(readFileSync(pathOf('architecture.md'), 'utf8')));
