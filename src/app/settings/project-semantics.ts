import { dirname, join } from 'node:path';
import { existsSync, readFileSync } from '../../model/files/reads.ts';
import type { SemanticsVersion } from '../../model/semantics.ts';
import { installedCore } from '../../ansible/python/installed-core.ts';
import type { Env } from '../system.ts';
import { semanticsIn } from './semantics-in-range.ts';

/** Which ansible-core a project is written for, and what says so. */
export interface ProjectSemantics {
  readonly semantics: SemanticsVersion;
  readonly by: string;
}

/** What the project in a folder asks for; where it takes either, what the ansible-core is that is installed here. */
export const projectSemantics = (folder: string, env: Env): ProjectSemantics | undefined => {
  for (const each of foldersOf(folder)) {
    const said = askedIn(join(each, 'requirements.txt'), ofRequirement) ?? askedIn(join(each, 'meta/runtime.yml'), ofCollection);
    if (said) return said;
  }
  const core = installedCore(env);
  const semantics = core && semanticsIn('ansible-core', `==${core.version}`);
  return semantics && { semantics, by: core.file };
};

/** From a folder up to that of its git repository; without one, itself only. */
const foldersOf = (folder: string): readonly string[] => {
  const above: string[] = [];
  for (let each = folder; ; each = dirname(each)) {
    above.push(each);
    if (existsSync(join(each, '.git'))) return above;
    if (each === dirname(each)) return [folder];
  }
};

/** The first line of a file that asks for one kind of semantics. */
const askedIn = (file: string, semanticsOf: (line: string) => SemanticsVersion | undefined): ProjectSemantics | undefined => {
  for (const [index, line] of linesOf(file).entries()) {
    const semantics = semanticsOf(line);
    if (semantics) return { semantics, by: `${file}:${index + 1}` };
  }
  return undefined;
};
const ofRequirement = (line: string): SemanticsVersion | undefined => {
  const [, name = '', range = ''] = /^\s*(ansible(?:[-_.]core|[-_.]base)?)\s*(?:\[[^\]]*\])?\s*([^;#\\]*)/i.exec(line) ?? [];
  return name === '' ? undefined : semanticsIn(/^ansible$/i.test(name) ? 'ansible' : 'ansible-core', range);
};
const ofCollection = (line: string): SemanticsVersion | undefined => {
  const range = /^requires_ansible:\s*["']?([^"'#]+)/.exec(line)?.[1];
  return range === undefined ? undefined : semanticsIn('ansible-core', range);
};
const linesOf = (file: string): readonly string[] => {
  try {
    return readFileSync(file, 'utf8').split('\n');
  } catch {
    // Nothing else needs this file.
    return [];
  }
};
