import { dirname, join } from 'node:path';
import { existsSync, readFileSync } from '../../model/files/reads.ts';
import type { SemanticsVersion } from '../../model/semantics.ts';
import { installedCore } from '../../ansible/python/installed-core.ts';
import type { Env } from '../system.ts';
import { semanticsIn } from './semantics-in-range.ts';

/** The ansible-core semantics that a project needs, and the file they were detected from. */
export interface ProjectSemantics {
  readonly semantics: SemanticsVersion;
  readonly by: string;
}

/** The semantics that the project's requirements imply, or else those of the installed ansible-core. */
export const projectSemantics = (directory: string, env: Env): ProjectSemantics | undefined => {
  for (const each of directoriesOf(directory)) {
    const detected = detectIn(join(each, 'requirements.txt'), ofRequirement) ?? detectIn(join(each, 'meta/runtime.yml'), ofCollection);
    if (detected) return detected;
  }
  const core = installedCore(env);
  const semantics = core && semanticsIn('ansible-core', `==${core.version}`);
  return semantics && { semantics, by: core.file };
};

/** The directory and its parents up to the root of its git repository; outside a repository, only the directory. */
const directoriesOf = (directory: string): readonly string[] => {
  const above: string[] = [];
  for (let each = directory; ; each = dirname(each)) {
    above.push(each);
    if (existsSync(join(each, '.git'))) return above;
    if (each === dirname(each)) return [directory];
  }
};

/** Finds the first line of a file that implies one kind of semantics. */
const detectIn = (file: string, semanticsOf: (line: string) => SemanticsVersion | undefined): ProjectSemantics | undefined => {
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
    // The file is optional.
    return [];
  }
};
