import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The directories of the npm packages that these source files belong to. */
export const packagesOf = (inputs: readonly string[]): readonly string[] =>
  [...new Set(inputs.flatMap(input => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(input) ?? []))].toSorted();

const noticeOf = (directory: string): string => {
  const { name, version } = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')) as { name: string; version: string };
  const files = readdirSync(directory).filter(file => /^(?:licen[cs]e|copying|notice)/i.test(file));
  if (files.length === 0) throw new Error(`${name} ${version} is bundled but has no license file. Replace it, or do not bundle it.`);
  const texts = files.toSorted().map(file => readFileSync(join(directory, file), 'utf8').trim());
  return [`${'='.repeat(80)}\n${name} ${version}\n${'='.repeat(80)}`, ...texts].join('\n\n');
};

/** Their licenses require that a copy of the code comes with these texts. */
export const notices = (directories: readonly string[]): string =>
  `${['kplay contains code of the following packages.', ...directories.map(noticeOf)].join('\n\n')}\n`;
