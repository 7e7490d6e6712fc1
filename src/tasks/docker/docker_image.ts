import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change, Fields, Step } from '../../model/module.ts';
import { dig, image, type Inspected } from '../../hosts/probes/docker.ts';
import { stat, type Stat } from '../../hosts/probes/stat.ts';
import { shellPath } from '../../hosts/shell/path.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { inspected } from './inspected.ts';
import { argsOf, bool, choice, optional, path, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';

const args = argsOf(() => ({
  name: str.describe('Image name, with an optional tag or digest, or an image ID.'),
  tag: str.default('latest').describe('Tag to use if the name has none.'),
  source: optional(choice('pull', 'load', 'import', 'local')).describe(
    'Source of a missing image: a registry, a `docker save` archive, or a file system to import. The last two use `load_path`.',
  ),
  load_path: optional(path).describe('Path of the archive on the host.'),
  state: choice('present', 'absent').default('present').describe('Whether the image should be present on the host.'),
  force_source: bool.default(false).describe('Pull, load or import the image even if it is present.'),
  force_absent: bool.default(false).describe('Remove the image even if stopped containers use it or it has other tags.'),
}));
interface Prepared {
  readonly args: z.output<typeof args>;
  readonly reference: string;
}
interface Seen {
  readonly image: Inspected | undefined;
  readonly archive: Stat | undefined;
}

/** A name that has a tag, a digest, or is an id needs none. */
const isWhole = (name: string): boolean => /[:@][^/]*$/.test(name) || /^[0-9a-f]{64}$/.test(name);
const isId = (name: string): boolean => /^sha256:[0-9a-f]{64}$/i.test(name);

const lacks = (reference: string): string => sh`{ echo ${`the archive holds no image ${reference}`} >&2; exit 1; }`;

const acquireScript = ({ args: { source, load_path = '' }, reference }: Prepared, isPresent: boolean): string => {
  const archive = raw(shellPath(load_path).text);
  // That the image is present afterward does not show that the archive has it.
  if (source === 'load' && isPresent)
    return sh`loaded=$(docker load -i ${archive}) || exit
printf '%s\n' "$loaded" | sed 's/^Loaded image[ ID]*: //' | grep -qxF -- ${reference.replace(/^(?:docker\.io\/)?(?:library\/)?/, '')} || ${raw(lacks(reference))}`;
  if (source === 'load') return sh`docker load -i ${archive} >&2`;
  if (source === 'import') return sh`docker import ${archive} ${reference} >&2`;
  return sh`docker pull ${reference} >&2`;
};

export const dockerImage = definePrepared<Seen, Prepared>()({
  name: 'docker_image',
  collections: ['community.docker'],
  summary: 'Pull, load, import or remove a Docker image.',
  args,
  reach: 'host',
  prepare(params): Prepared {
    const { source, state, load_path, name, tag } = params;
    if (state === 'present' && source === undefined)
      throw new KplayError('E_ARGS', 'state is present but all of the following are missing: source');
    if ((source === 'load' || source === 'import') && load_path === undefined)
      throw new KplayError('E_ARGS', `source is ${source} but all of the following are missing: load_path`);
    return { args: params, reference: isWhole(name) ? name : `${name}:${tag || 'latest'}` };
  },

  observe: ({ args: { source, load_path = '' }, reference }) => ({
    image: { kind: image, subject: reference },
    archive: source === 'load' || source === 'import' ? { kind: stat, subject: load_path } : undefined,
  }),

  analyze({ args: { source, state, force_source, load_path }, reference }, { image: found, archive }) {
    const before = found === undefined ? null : dig(found, 'Id');
    if (state === 'absent') return found === undefined ? [] : [{ key: 'image', before, after: null }];
    if (found !== undefined && !force_source) return [];
    if (source === 'pull' && isId(reference))
      throw new KplayError('E_ARGS', `Image name must not be an image ID for source=pull; got: ${reference}`);
    if (source === 'local') {
      if (found !== undefined) return [];
      throw new KplayError('E_STATE', `Cannot find the image ${reference} locally.`);
    }
    if (archive !== undefined && archive.target === undefined)
      throw new KplayError('E_STATE', `Error loading image ${reference} - ${load_path} does not exist`);
    const change: Change = { key: 'image', before, after: reference };
    return [change];
  },

  act(ready, { image: found }): readonly Step[] {
    const { reference, args: params } = ready;
    if (params.state === 'absent') return [{ script: sh`docker rmi ${params.force_absent ? ['-f'] : []} -- ${reference} >&2` }];
    return [
      { script: acquireScript(ready, found !== undefined) },
      { script: sh`docker image inspect -- ${reference} || ${raw(lacks(reference))}` },
    ];
  },

  result(ready, { image: found }, changes, outputs): Fields {
    const { state } = ready.args;
    const after = inspected(outputs?.at(-1)) ?? found;
    const same = state === 'present' && found !== undefined && outputs !== undefined && dig(after, 'Id') === dig(found, 'Id');
    return {
      changed: changes.length > 0 && !same,
      image: state === 'present' ? (after ?? {}) : changes.length > 0 ? { state: 'Deleted' } : {},
      actions: changes.length > 0 ? [actionOf(ready)] : [],
    };
  },
});
/** Ansible's words. */
const actionOf = ({ args: { state, source, load_path }, reference }: Prepared): string => {
  if (state === 'absent') return `Removed image ${reference}`;
  if (source === 'load') return `Loaded image ${reference} from ${load_path}`;
  if (source === 'import') return `Imported image ${reference} from ${load_path}`;
  return `Pulled image ${reference.replace('@', ':')}`;
};
