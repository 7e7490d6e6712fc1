import { posix } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import type { Output, Step } from '../../model/module.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { trackTempDirectory, TEMP_PREFIX } from '../../hosts/shell/temp-files.ts';
import { applyAttributes, makeDirectories, pendingAttributes, printNode, updateAttributes } from './attributes.ts';
import type { StatePlan } from './file-states.ts';
import { applyToAll } from './recurse.ts';
import { touch } from './timestamps.ts';

/** One step. With `printsNode` it prints what `printNode` prints. */
export const stateStep = (done: StatePlan, printsNode = true): Step => {
  const { path, attributes, times, attributeTarget: target } = done;
  if (done.make === 'nothing') return { script: sh`rm -rf -- ${path}`, writes: [path] };
  const made = make(done);
  const setAttributes = (at: string): string =>
    done.make === undefined
      ? updateAttributes(at, attributes, target?.node)
      : applyAttributes(at, pendingAttributes(attributes, target?.node));
  const settled = target && done.make !== 'directory' ? setAttributes(target.path) : '';
  // What was made for an owner who cannot have it goes again.
  const isTentative = done.make === 'file' && settled !== '';
  const lines = [
    'set -e',
    made,
    isTentative ? sh`made=${path}; trap 'rm -f -- "$made"' EXIT` : '',
    settled,
    isTentative ? 'trap - EXIT' : '',
    target && done.setsTimes ? touch(target.path, times) : '',
    applyToAll(done.deviations, times),
    printsNode ? printNode(path) : '',
  ];
  const step = { script: lines.filter(Boolean).join('\n'), explain: refusal(target?.path ?? path) };
  return done.deviations.length > 0 ? step : { ...step, writes: [path, ...(target ? [target.path] : [])] };
};
/** In Ansible's words; what the program said is told beside them. */
const refusal =
  (path: string) =>
  ({ stderr }: Output): KplayError | undefined => {
    const detail = stderr.toString().trim();
    const [, program] = /^(chown|chgrp|chmod): /m.exec(detail) ?? [];
    return program === undefined ? undefined : new KplayError('E_ACT', `${program} failed`, { detail, fields: { path, details: detail } });
  };

const make = ({ make: what, path, source, from = source ?? '', node, attributes }: StatePlan): string => {
  if (what === 'directory') return makeDirectories(path, attributes);
  if (what === 'file') return sh`(set -C; : >${path})`;
  if (what !== 'link' && what !== 'hard') return '';
  const ln = what === 'link' ? 'ln -s' : 'ln';
  if (node === undefined) return sh`${raw(ln)} -- ${from} ${path}`;
  // The new link is made beside the old one and renamed over it. Without -T, mv would move it into a directory that the old link points to.
  return sh`${raw(node.type === 'directory' ? sh`rmdir -- ${path}` : '')}
${raw(trackTempDirectory(posix.dirname(path)))}
tmp=$(mktemp -d -- ${posix.dirname(path)}/${TEMP_PREFIX}XXXXXX)
trap 'rm -rf -- "$tmp"' EXIT; trap 'exit 143' HUP INT TERM PIPE
${raw(ln)} -- ${from} "$tmp/new"
mv -fT -- "$tmp/new" ${path} 2>/dev/null || { rm -f -- ${path}; mv -f -- "$tmp/new" ${path}; }`;
};
