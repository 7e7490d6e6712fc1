import { hash } from 'node:crypto';
import { posix } from 'node:path';
import { WRITTEN_BY_KPLAY } from '../../cluster/artifacts/containerd-config.ts';
import { type HostsFile, hostsFiles } from '../../cluster/artifacts/containerd-sources.ts';
import { type LocalHostsFile, localHostsFiles } from '../../cluster/artifacts/probes.ts';
import { parseReference } from '../../cluster/artifacts/reference.ts';
import type { Change, Changes, Step } from '../../model/module.ts';
import { content } from '../../hosts/probes/content.ts';
import { argsOf, list, path } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { removeFile, stillAbsent, stillHasDigest } from '../files/precondition.ts';
import { sourcesArg, sourcesOf } from './artifact-args.ts';
import { writeSteps } from './host-text.ts';

const args = argsOf(() => ({
  directory: path.default('/etc/containerd/certs.d').describe("containerd's registry.config_path."),
  images: list.default([]).describe("Image references whose registries get the CA, beside upstream's."),
  except: list.default([]).describe('Registries whose hosts.toml is left alone.'),
  sources: sourcesArg(),
}));

interface Ready {
  readonly directory: string;
  readonly caPath: string;
  readonly ca: string;
  readonly files: readonly HostsFile[];
  readonly except: readonly string[];
}
interface Seen {
  readonly ca: Buffer | undefined;
  readonly files: readonly LocalHostsFile[];
}
interface Edit {
  readonly change: Change;
  readonly steps: readonly Step[];
}

/** `old`: the digest of the file that is there. */
const write = (file: string, text: string, old: string | undefined, backup = false): Edit => ({
  change: { path: file, key: 'state', before: old !== undefined ? 'outdated' : 'absent', after: 'current' },
  steps: writeSteps({ path: file, text, backup, precondition: old === undefined ? stillAbsent(file) : stillHasDigest(file, old) }),
});
const remove = (file: string, old: string): Edit => ({
  change: { path: file, key: 'state', before: 'file', after: 'absent' },
  steps: [removeFile(file, stillHasDigest(file, old))],
});

/** In an order in which no hosts.toml names a CA file that is missing. */
const editsOf = ({ directory, caPath, ca, files, except }: Ready, seen: Seen): readonly Edit[] => {
  const pathOf = (registry: string): string => posix.join(directory, registry, 'hosts.toml');
  const isKplays = (file: LocalHostsFile): boolean => file.firstLine === WRITTEN_BY_KPLAY;
  const written = files.flatMap(({ registry, text, isMirrored }) => {
    const old = seen.files.find(file => file.directory === registry);
    const isUsers = old !== undefined && !isKplays(old);
    if (except.includes(registry) || old?.sha256 === hash('sha256', text) || (isUsers && !isMirrored)) return [];
    return [write(pathOf(registry), text, old?.sha256, isUsers)];
  });
  const oldCa = seen.ca && hash('sha256', seen.ca);
  const inUse = [...except, ...files.map(({ registry }) => registry)];
  const stale = seen.files.filter(file => isKplays(file) && !inUse.includes(file.directory));
  return [
    ...(ca !== '' && ca !== seen.ca?.toString() ? [write(caPath, ca, oldCa)] : []),
    ...written,
    ...stale.map(file => remove(pathOf(file.directory), file.sha256)),
    ...(ca === '' && oldCa !== undefined ? [remove(caPath, oldCa)] : []),
  ];
};

export const containerdHosts = definePrepared<Seen, Ready, { readonly changes: Changes; readonly steps: readonly Step[] }>()({
  name: 'containerd_hosts',
  summary: "Write the hosts.toml files that send containerd's pulls to mirrors and make it trust a CA. It reads them without a restart.",
  args,
  reach: 'host',

  async prepare({ directory, images, except, sources: given }, controller) {
    const sources = await sourcesOf(given, controller);
    const caPath = posix.join(directory, 'kplay-ca.crt');
    const registries = images.map(image => parseReference(image).registry);
    return { directory, caPath, except, ca: sources.ca, files: hostsFiles(sources, registries, caPath) };
  },
  observe: ({ directory, caPath }) => ({ ca: { kind: content, subject: caPath }, files: localHostsFiles(directory) }),
  analyze(ready, seen) {
    const edits = editsOf(ready, seen);
    return { changes: edits.map(({ change }) => change), steps: edits.flatMap(({ steps }) => steps) };
  },
  act: (_ready, _seen, { steps }) => steps,
});
