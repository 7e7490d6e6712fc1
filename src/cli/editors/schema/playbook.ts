import { KEYWORDS, LOOP_STYLES } from '../../../ansible/playbook/keywords.ts';
import { mayBeAnsibleModule } from '../../../ansible/playbook/modules.ts';
import { keywordsOf } from './keywords.ts';
import { type ModuleSchema, moduleSchemas } from './modules.ts';
import { described, each, listOf, only, oneOfPattern, onlyKeys, ref, type Schema, type Schemas, VALUES } from './values.ts';

/** A file of tasks or handlers, which an editor cannot distinguish. */
export const tasksSchema = (): Schema => ({ ...listOf(ref('task')), definitions: taskDefinitions() });

export const playbookSchema = (): Schema => ({
  type: 'array',
  items: play(),
  definitions: {
    ...taskDefinitions(),
    // Any other key is a parameter of the role.
    role: { type: ['string', 'number', 'object'], properties: keywordsOf('RoleInclude') },
    rolling: only(keywordsOf('Rolling')),
  },
});

const BUILTIN = '(ansible\\.(builtin|legacy)\\.)?';
const spellingsOf = (name: string): readonly string[] => [name, `ansible.builtin.${name}`, `ansible.legacy.${name}`];

const play = (): Schema => {
  const keywords = keywordsOf('Play', 'PlaybookInclude');
  const imports = spellingsOf('import_playbook');
  return {
    ...only({ ...keywords, ...each(imports, () => keywords['import_playbook']!) }),
    type: 'object',
    dependencies: each(imports, name => onlyKeys(oneOfPattern([...KEYWORDS.PlaybookInclude, name]))),
    if: { anyOf: imports.map(name => ({ required: [name] })) },
    else: { required: ['hosts'] },
  };
};

const taskDefinitions = (): Schemas => {
  const modules = moduleSchemas();
  return {
    ...VALUES,
    tasks: listOf(ref('task')),
    task: task(modules),
    loop_control: only(keywordsOf('LoopControl')),
    ...Object.fromEntries(modules.map(({ name, args }) => [`module.${name}`, args])),
  };
};

/** Any lookup makes a loop, one of the project's too. */
const LOOP = '^with_';
const FULL_NAME = '^\\w+(\\.\\w+){2,}$';

/**
 * One schema for tasks and blocks, so that an editor offers every key that can start either; the keys already present narrow it. An unknown
 * key may be a custom or collection module, unless the task already has a module.
 */
const task = (modules: readonly ModuleSchema[]): Schema => {
  const names = modules.map(({ name }) => name);
  const known = `^${BUILTIN}(${names.join('|')})$`;
  const spellings = modules.flatMap(module => {
    const prefixes = ['', ...['ansible.builtin', ...module.collections].map(collection => `${collection}.`)];
    return prefixes.map(prefix => [prefix + module.name, module] as const);
  });
  const block = oneOfPattern(KEYWORDS.Block);
  return {
    type: ['object', 'null'],
    properties: {
      ...keywordsOf('Handler', 'Block'),
      ...Object.fromEntries(
        LOOP_STYLES.map(style => [`with_${style}`, { description: `Loop over the results of the \`${style}\` lookup.` }]),
      ),
      ...Object.fromEntries(spellings.map(([key, { name, summary }]) => [key, described(summary, ref(`module.${name}`))])),
    },
    patternProperties: {
      // Accepted, but not offered.
      ...Object.fromEntries(names.map(name => [`^ansible\\.legacy\\.${name}$`, ref(`module.${name}`)])),
      [`^${BUILTIN}(${typosOf(names).join('|')})$`]: false,
    },
    dependencies: {
      ...Object.fromEntries(spellings.map(([key, { name }]) => [key, besideModule(name)])),
      ...each(['block', 'rescue', 'always'], () => onlyKeys(block)),
    },
    if: { propertyNames: { not: { pattern: `${known}|${FULL_NAME}|^(local_)?action$` } } },
    else: onlyKeys(oneOfPattern(KEYWORDS.Handler), LOOP, known, FULL_NAME),
  };
};

/** `args` has arguments of the module, and an include takes fewer keywords than a task. */
const besideModule = (name: string): Schema => {
  const allowed: readonly string[] =
    name.startsWith('include_') && name !== 'include_vars' ? KEYWORDS.HandlerTaskInclude : KEYWORDS.Handler;
  const refused = KEYWORDS.Handler.filter(keyword => !allowed.includes(keyword));
  return { properties: { args: ref(`module.${name}`), ...each(refused, () => false) } };
};

/** Likely typos of these names: a letter other than the first omitted, doubled or swapped. */
const typosOf = (names: readonly string[]): readonly string[] => {
  const typos = names.flatMap(name =>
    Array.from(name.slice(1), (letter, index) => {
      const [before, after] = [name.slice(0, index + 1), name.slice(index + 2)];
      return [before + after, before + letter + letter + after, before + after.slice(0, 1) + letter + after.slice(1)];
    }).flat(),
  );
  const meant = new Set<string>([...names, ...KEYWORDS.Handler]);
  return [...new Set(typos)].filter(typo => typo.length > 3 && !meant.has(typo) && !mayBeAnsibleModule(typo));
};
