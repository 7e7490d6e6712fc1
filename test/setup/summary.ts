import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';

const SLOWEST = 25;

export interface FileReport {
  readonly file: string;
  readonly project: string;
  /** With imports and hooks, which Vitest's own JSON report leaves out. */
  readonly seconds: number;
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
  readonly tests: readonly { readonly name: string; readonly seconds: number }[];
}

const secondsOf = (milliseconds: number): number => Math.round(milliseconds / 100) / 10;

const reportOf = (module: TestModule): FileReport => {
  const { duration, collectDuration, setupDuration } = module.diagnostic();
  const tests = [...module.children.allTests()];
  const count = (...states: readonly string[]): number => tests.filter(test => states.includes(test.result().state)).length;
  return {
    file: module.relativeModuleId,
    project: module.project.name,
    seconds: secondsOf(duration + collectDuration + setupDuration),
    passed: count('passed'),
    // A file that does not load, or whose hook fails, has no failed test of its own.
    failed: count('failed') || Number(module.state() === 'failed'),
    skipped: count('skipped', 'pending'),
    tests: tests
      .map(test => ({ name: test.fullName, seconds: secondsOf(test.diagnostic()?.duration ?? 0) }))
      .filter(({ seconds }) => seconds >= 1),
  };
};

/** The slowest files, then the closing line. A run that fails outside any file counts as one failure. */
export const summaryOf = (files: readonly FileReport[], exitCode: number): string => {
  const sum = (key: 'passed' | 'failed' | 'skipped'): number => files.reduce((total, file) => total + file[key], 0);
  const slowest = files.toSorted((a, b) => b.seconds - a.seconds).slice(0, SLOWEST);
  return [
    ...slowest.map(({ file, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${file}`),
    `${sum('passed')} passed, ${sum('failed') || Number(exitCode !== 0)} failed, ${sum('skipped')} skipped`,
  ].join('\n');
};

/** Writes each file's duration and counts to `path`, and prints the summary last, after the lab's teardown. */
export const summary = (path: string): Reporter => {
  const files: FileReport[] = [];
  return {
    onInit: () => void process.once('exit', code => console.log(`Slowest files (all are in ${path}):\n${summaryOf(files, code)}`)),
    // After every file, so that a run which is killed leaves its figures too.
    onTestModuleEnd(module) {
      files.push(reportOf(module));
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, `${JSON.stringify(files, undefined, 1)}\n`);
    },
  };
};
