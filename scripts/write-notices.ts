// write-notices.ts METAFILE…: prints the license notices of the packages that esbuild has bundled.
import { readFileSync } from 'node:fs';
import type { Metafile } from 'esbuild';
import { notices, packagesOf } from './notices.ts';

const inputs = process.argv.slice(2).flatMap(file => Object.keys((JSON.parse(readFileSync(file, 'utf8')) as Metafile).inputs));
process.stdout.write(notices(packagesOf(inputs)));
