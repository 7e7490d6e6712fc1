import { posix } from 'node:path';
import { isWithin } from '../../cluster/guard/used-paths.ts';

/** A line of /proc/PID/mountinfo (proc(5)): the directory `root` of a device appears at `point`. */
interface Mount {
  readonly device: string;
  readonly root: string;
  readonly point: string;
}
const mountOf = (line: string): Mount => {
  const fields = line
    .split(' ')
    .map(field => field.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCodePoint(Number.parseInt(octal, 8))));
  const [, , device = '', root = '', point = ''] = fields;
  return { device, root, point };
};

/** An absolute path, alone or as a value, and not that of a URL. */
const PATH = /(?<=^|[\s=,"'])\/[^\s,"']+/g;

/** The paths that a process names in these texts, as the host names the same files. In a container they lead through its mounts. */
export const hostPathsIn = (texts: readonly string[], ownMounts: readonly string[], hostMounts: readonly string[]): readonly string[] => {
  const [inside, outside] = [ownMounts.map(mountOf), hostMounts.map(mountOf)];
  const onHost = (path: string): readonly string[] => {
    const mount = inside
      .filter(({ point }) => isWithin(path, point))
      .toSorted((a, b) => a.point.length - b.point.length)
      .at(-1);
    if (mount === undefined) return [path];
    const onDevice = posix.join(mount.root, posix.relative(mount.point, path));
    return outside
      .filter(({ device, root }) => device === mount.device && isWithin(onDevice, root))
      .map(({ root, point }) => posix.join(point, posix.relative(root, onDevice)));
  };
  return [...new Set(texts.flatMap(text => text.match(PATH) ?? []).flatMap(onHost))];
};
