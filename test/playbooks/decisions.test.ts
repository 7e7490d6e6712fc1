import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const PLAYBOOKS = join(import.meta.dirname, '../../playbooks');
const lines = globSync('**/*.{yml,yaml,j2}', { cwd: PLAYBOOKS }).flatMap(file =>
  readFileSync(join(PLAYBOOKS, file), 'utf8')
    .split('\n')
    .map((text, index) => ({ at: `${file}:${index + 1}`, text })),
);

// Playbooks keep the order of steps. Decisions are typed functions in src/cluster, which playbooks call as `kplay.cluster.NAME` filters.
test.for([
  {
    rule: 'compares versions: use kplay.cluster.supports',
    pattern: /\bis (?:not )?version(?:_compare)?\(|(?:select|reject)\('version/,
    examples: ["v is version('3.6', '>=')", "all | select('version', '1.34', '<')"],
  },
  {
    rule: 'computes a quorum: use kplay.cluster.quorum',
    pattern: /\/ *2\)? *\+ *1|length\)? *\/\/? *2\b/,
    examples: ['count // 2 + 1', 'up > members | length // 2'],
  },
  {
    // A pattern that is anchored at both ends checks a whole value. Picking lines of command output by their prefix is not validation.
    rule: 'validates by regular expression: use a schema',
    pattern: /\bis not (?:match|regex)\(|(?:\bis (?:match|regex)\(|reject\('(?:match|regex)', *)'[^']*(?:\$|\\Z)'/,
    examples: ["name is not match('[a-z]+')", "size is match('[0-9]+G$')", "names | reject('match', '[a-z]+\\Z')"],
  },
])('no playbook $rule', ({ pattern, examples }) => {
  expect(examples.filter(example => !pattern.test(example))).toEqual([]);
  expect(lines.length).toBeGreaterThan(1000);
  expect(lines.filter(({ text }) => pattern.test(text)).map(({ at }) => at)).toEqual([]);
});
