import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Lab } from '../lab.ts';
import { requirePrerequisites } from '../prerequisites.ts';
import { run } from '../run.ts';
import { cached, keyOf } from './cache.ts';

/** `group:artifact:version` */
export type Artifact = string;
/** Artifacts of Maven Central, by the directory that gets their jars and those that they need. */
export type Jars = Readonly<Record<string, readonly Artifact[]>>;

const COPY = 'org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies';

/** The directory with the jars of these artifacts and of all that they need to run, fetched if the cache has none. */
const mavenJars = (lab: Lab, artifacts: readonly Artifact[], progress: (line: string) => void): Promise<string> =>
  cached(join(lab.cacheDir, 'maven', keyOf(artifacts)), async (directory, scratch) => {
    await requirePrerequisites(['mvn']);
    progress(`fetching ${artifacts[0]} (once)`);
    await writeFile(join(scratch, 'pom.xml'), projectOf(artifacts));
    const places = [`-Dmaven.repo.local=${join(lab.cacheDir, 'maven/repository')}`, `-DoutputDirectory=${directory}`];
    await run('mvn', [COPY, '--batch-mode', '--quiet', '--strict-checksums', '-DincludeScope=runtime', ...places], scratch);
  });

export const copyJars = async (lab: Lab, jars: Jars, root: string, progress: (line: string) => void): Promise<void> => {
  for (const [path, artifacts] of Object.entries(jars))
    await cp(await mavenJars(lab, artifacts, progress), join(root, path), { recursive: true });
};

const projectOf = (artifacts: readonly Artifact[]): string => {
  const dependencies = artifacts.map(artifact => `<dependency>${coordinatesOf(artifact)}</dependency>`).join('');
  return `<project><modelVersion>4.0.0</modelVersion>${coordinatesOf('lab:image:1')}<dependencies>${dependencies}</dependencies></project>`;
};

const coordinatesOf = (artifact: Artifact): string => {
  const [group, name, version] = artifact.split(':');
  return `<groupId>${group}</groupId><artifactId>${name}</artifactId><version>${version}</version>`;
};
