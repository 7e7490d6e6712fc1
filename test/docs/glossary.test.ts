import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (file: string): string => readFileSync(file, 'utf8');
const [guide = '', glossary = ''] = read('CONTRIBUTING.md').split('### Glossary');
const paraphrases = [...glossary.matchAll(/^\|[^|]+\|(.*)\|$/gm)].flatMap(([, cell = '']) =>
  [...cell.matchAll(/`([^`]+)`/g)].map(([, phrase]) => phrase),
);
/** As words of a sentence, not as parts of a name, a path or code. */
const PARAPHRASE = new RegExp(`(?<![\\w./{\`$-])(?:${paraphrases.join('|')})(?![\\w/}\`(=-]|\\.\\w)`, 'i');

const offending = (files: readonly string[], proseOf: (text: string) => readonly string[]): readonly string[] =>
  files.flatMap(file => proseOf(read(file)).flatMap(line => (PARAPHRASE.test(line) ? `${file}: ${line.trim()}` : [])));
const lines = (text: string): readonly string[] => text.split('\n');
/** String literals of several words, without the code inside them. */
const sentences = (source: string): readonly string[] =>
  [...source.matchAll(/\/\*[^]*?\*\/|\/\/.*|(['"`])((?:\\.|(?!\1).)*)\1/g)]
    .map(([, , text = '']) => text.replaceAll(/\$\{[^}]*\}?/g, '…'))
    .filter(text => /\w \w/.test(text));

test('the glossary is found, and matches prose only', () => {
  expect(['It is started anew.', 'Folder of the keys', 'who is away?'].filter(text => !PARAPHRASE.test(text))).toEqual([]);
  expect(['`folder`', 'pki_folder', 'folder.ts', '{{ folder.path }}'].filter(text => PARAPHRASE.test(text))).toEqual([]);
  expect(sentences("const folder = f('a b', `c d ${folder}`); // it's a folder's name")).toEqual(['a b', 'c d …']);
});

test("the manual uses the field's words", () => {
  const pages = globSync(['README.md', 'SECURITY.md', 'CHANGELOG.md', 'docs/**/*.md', 'bench/*.md']);
  expect([...offending(pages, lines), ...lines(guide).filter(line => PARAPHRASE.test(line))]).toEqual([]);
});

// Not the templates and files of roles: a changed comment in one of them would restart a service on the user's hosts.
test("the runbooks use the field's words", () => {
  expect(offending(globSync(['playbooks/*.yaml', 'playbooks/roles/*/{tasks,handlers,defaults}/**/*.yml']), lines)).toEqual([]);
});

test("help and messages use the field's words", () => {
  expect(offending(globSync('src/**/*.ts'), sentences)).toEqual([]);
});
