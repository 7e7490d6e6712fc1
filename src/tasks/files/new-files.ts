import { posix } from 'node:path';
import type { Joint } from '../../model/module.ts';
import { raw, type Sh, sh } from '../../shell/sh.ts';
import { noteFolder, TEMP_PREFIX } from '../../shell/temp-files.ts';
import { inlineText, restoreContexts } from './atomic-write.ts';
import { applyAttributes, type ResolvedAttributes } from './attributes.ts';
import type { PlacementPlan } from './file-placement.ts';

interface NewFile {
  readonly name: string;
  readonly text: string;
  readonly attributes: ResolvedAttributes;
}

/** Together they take four programs, and each by itself two. */
const FEWEST = 3;

/** Lets a file that is not there yet be made together with others of its folder. */
export const jointOfNewFile = ({ path, node, bits, attributes }: PlacementPlan, bytes: Uint8Array): Joint<NewFile> | undefined => {
  if (node !== undefined || attributes.context !== undefined || attributes.flags !== undefined) return undefined;
  const text = inlineText(bytes);
  if (text === undefined) return undefined;
  const folder = posix.dirname(path);
  return {
    key: `new in ${folder}`,
    part: { name: posix.basename(path), text, attributes: { uid: attributes.uid, gid: attributes.gid, bits: attributes.bits ?? bits } },
    script: files => (files.length < FEWEST ? undefined : makeFiles(folder, files)),
  };
};

const within = (variable: string, files: readonly NewFile[]): Sh => raw(files.map(({ name }) => sh`"$${raw(variable)}"/${name}`).join(' '));

/**
 * They are made in a private folder, which hands down what the one around it does (group, default ACL), and one mv(1) moves them out. It goes on behind a
 * file that it cannot move, so the others are removed again then. Two names of one file fail by `set -C`.
 */
const makeFiles = (folder: string, files: readonly NewFile[]): string => {
  const alike = [...Map.groupBy(files, ({ attributes }) => JSON.stringify(attributes)).values()];
  return sh`set -e
umask 077
at=${folder} made=
trap '[ -z "$made" ] || rm -rf -- "$made" || :' EXIT
trap 'exit 143' HUP INT TERM PIPE
${raw(noteFolder(folder))}
made=$(exec mktemp -d -- "$at"/${TEMP_PREFIX}XXXXXX)
set -C
${raw(files.map(({ name, text }) => sh`printf '%s' ${text} >"$made"/${name}`).join('\n'))}
${raw(alike.map(some => applyAttributes(within('made', some), some[0]!.attributes)).join('\n'))}
mv -f -- ${within('made', files)} "$at"/ || {
for name in ${files.map(({ name }) => name)}; do [ -e "$made/$name" ] || rm -f -- "$at/$name"; done
exit 1
}
${raw(restoreContexts(within('at', files)))}`;
};
