import { readdirSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { fileAt, isFolder } from '../../model/files/file-at.ts';
import type { Env } from '../system.ts';
import { choiceHint, yamlIn } from './fields.ts';
import { readMolecule } from './molecule.ts';
import { readScenarioFile } from './scenario-file.ts';
import { isRole } from './role.ts';
import { defaultScenario, type Scenario } from './scenario.ts';

/** The subdirectories of a project that contain scenarios. */
const SCENARIO_DIRECTORIES = ['scenarios', 'molecule'];

/** Reads the scenarios with these names or paths, or all in the current directory. Fails with E_FILE if none is found. */
export const findScenarios = (names: readonly string[], cwd: string, env: Env): readonly Scenario[] => {
  const directories = names.length === 0 ? directoriesAt(cwd) : names.flatMap(name => directoriesNamed(name, cwd));
  return withUniqueNames(
    [...new Set(directories)].map(directory => scenarioIn(directory, env)),
    cwd,
  );
};

/** Scenarios that share a name, such as `default` in several roles, are named by their paths. */
const withUniqueNames = (found: readonly Scenario[], cwd: string): readonly Scenario[] =>
  found.map(one => (found.some(other => other !== one && other.name === one.name) ? { ...one, name: relative(cwd, one.directory) } : one));

const fileIn = (directory: string): string | undefined => yamlIn(directory, 'scenario') ?? yamlIn(directory, 'molecule');

const directoriesIn = (home: string): readonly string[] =>
  (isFolder(home) ? readdirSync(home).toSorted() : []).map(name => join(home, name)).filter(fileIn);
const directoriesOf = (project: string): readonly string[] => SCENARIO_DIRECTORIES.flatMap(home => directoriesIn(join(project, home)));

/** The directory itself if it is a scenario or a role without scenarios; otherwise the scenarios of the project in it. */
const directoriesAt = (directory: string): readonly string[] => {
  if (fileIn(directory) !== undefined) return [directory];
  const inside = SCENARIO_DIRECTORIES.includes(basename(directory)) ? directoriesIn(directory) : directoriesOf(directory);
  if (inside.length > 0) return inside;
  // A scenario directory without its scenario file is an error, so that its checks are not skipped silently.
  if (isRole(directory) && !SCENARIO_DIRECTORIES.some(home => isFolder(join(directory, home)))) return [directory];
  throw new KplayError('E_FILE', `no scenario was found in ${directory}`, {
    hint: 'create scenarios/NAME/scenario.yaml (docs/guides/test-playbooks.md)',
  });
};

const directoriesNamed = (name: string, cwd: string): readonly string[] => {
  const known = directoriesOf(cwd);
  const named = known.filter(directory => basename(directory) === name);
  if (named.length > 0) return named;
  const path = resolve(cwd, name);
  if (isFolder(path)) return directoriesAt(path);
  if (fileAt(path) && fileIn(dirname(path)) === path) return [dirname(path)];
  const names = known.map(directory => basename(directory));
  throw new KplayError('E_FILE', `scenario ${name} was not found`, {
    hint: names.length > 0 ? choiceHint(name, names) : 'pass the directory of a scenario, a role or a project',
  });
};

const scenarioIn = (directory: string, env: Env): Scenario => {
  const file = fileIn(directory);
  const project = SCENARIO_DIRECTORIES.includes(basename(dirname(directory))) ? resolve(directory, '../..') : directory;
  const place = { name: basename(directory), directory, project };
  if (file === undefined) return defaultScenario(place);
  return basename(file).startsWith('molecule') ? readMolecule(file, place, env) : readScenarioFile(file, place);
};
