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
  const folders = names.length === 0 ? foldersAt(cwd) : names.flatMap(name => foldersNamed(name, cwd));
  return withUniqueNames(
    [...new Set(folders)].map(folder => scenarioIn(folder, env)),
    cwd,
  );
};

/** Scenarios that share a name, such as `default` in several roles, are named by their paths. */
const withUniqueNames = (found: readonly Scenario[], cwd: string): readonly Scenario[] =>
  found.map(one => (found.some(other => other !== one && other.name === one.name) ? { ...one, name: relative(cwd, one.folder) } : one));

const fileIn = (folder: string): string | undefined => yamlIn(folder, 'scenario') ?? yamlIn(folder, 'molecule');

const foldersIn = (home: string): readonly string[] =>
  (isFolder(home) ? readdirSync(home).toSorted() : []).map(name => join(home, name)).filter(fileIn);
const foldersOf = (project: string): readonly string[] => SCENARIO_DIRECTORIES.flatMap(home => foldersIn(join(project, home)));

/** The directory itself if it is a scenario or a role without scenarios; otherwise the scenarios of the project in it. */
const foldersAt = (folder: string): readonly string[] => {
  if (fileIn(folder) !== undefined) return [folder];
  const inside = SCENARIO_DIRECTORIES.includes(basename(folder)) ? foldersIn(folder) : foldersOf(folder);
  if (inside.length > 0) return inside;
  // A scenario directory without its scenario file is an error, so that its checks are not skipped silently.
  if (isRole(folder) && !SCENARIO_DIRECTORIES.some(home => isFolder(join(folder, home)))) return [folder];
  throw new KplayError('E_FILE', `no scenario was found in ${folder}`, {
    hint: 'create scenarios/NAME/scenario.yaml (docs/guides/test-playbooks.md)',
  });
};

const foldersNamed = (name: string, cwd: string): readonly string[] => {
  const known = foldersOf(cwd);
  const named = known.filter(folder => basename(folder) === name);
  if (named.length > 0) return named;
  const path = resolve(cwd, name);
  if (isFolder(path)) return foldersAt(path);
  if (fileAt(path) && fileIn(dirname(path)) === path) return [dirname(path)];
  const names = known.map(folder => basename(folder));
  throw new KplayError('E_FILE', `scenario ${name} was not found`, {
    hint: names.length > 0 ? choiceHint(name, names) : 'pass the directory of a scenario, a role or a project',
  });
};

const scenarioIn = (folder: string, env: Env): Scenario => {
  const file = fileIn(folder);
  const project = SCENARIO_DIRECTORIES.includes(basename(dirname(folder))) ? resolve(folder, '../..') : folder;
  const place = { name: basename(folder), folder, project };
  if (file === undefined) return defaultScenario(place);
  return basename(file).startsWith('molecule') ? readMolecule(file, place, env) : readScenarioFile(file, place);
};
