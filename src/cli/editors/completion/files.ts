import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileAt, isFolder } from '../../../model/files/file-at.ts';
import { expandPath } from '../../../app/settings/value-types.ts';
import { type Candidate, type Offer, offer } from './offer.ts';

/** Ignores read errors, which the command itself will report. Bugs are rethrown. */
export const orNothing = <T>(read: () => T): T | undefined => {
  try {
    return read();
  } catch (error) {
    if (error instanceof Error && 'code' in error) return undefined;
    throw error;
  }
};

/** The subdirectories and wanted files of a directory. Hidden ones are included only after a leading dot. */
const entriesOf = (directory: string, typed: string, isWanted: (path: string) => boolean): readonly Candidate[] =>
  (orNothing(() => readdirSync(directory)) ?? [])
    .filter(name => name.startsWith(typed) && (typed !== '' || !name.startsWith('.')))
    .flatMap(name => {
      if (isFolder(join(directory, name))) return [{ name: `${name}/`, isUnfinished: true }];
      return isWanted(join(directory, name)) ? [{ name }] : [];
    });

export const offerPaths = (text: string, cwd: string, isWanted: (path: string) => boolean = () => true): Offer => {
  const start = text.lastIndexOf('/') + 1;
  const typed = text.slice(start);
  return offer(typed, entriesOf(expandPath(text.slice(0, start), cwd), typed, isWanted));
};

export const playbooksIn = (directory: string, typed: string): readonly Candidate[] =>
  entriesOf(directory, typed, isPlaybook).filter(({ isUnfinished }) => !isUnfinished);

/** A heuristic, so that a playbook with a syntax error still counts: a list with a play, or a vault file. */
export const isPlaybook = (path: string): boolean => {
  if (!/\.(?:ya?ml|json)$/.test(path) || !fileAt(path)?.isFile()) return false;
  const text = (orNothing(() => readFileSync(path, 'utf8')) ?? '').replaceAll(/^(?:[ \t]*#|---|%).*/gm, '').trimStart();
  return text.startsWith('$ANSIBLE_VAULT;') || (/^[-[]/.test(text) && /\b(?:hosts|import_playbook)["']?\s*:/.test(text));
};
