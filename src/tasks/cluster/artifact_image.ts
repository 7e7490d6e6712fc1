import { bundledImagePath, rebuildHint } from '../../cluster/artifacts/bundle.ts';
import { lockedDigest } from '../../cluster/artifacts/lock.ts';
import {
  architectureOf,
  ctrFunction,
  listImage,
  type LocalImage,
  localImage,
  machine,
  PINNED_LABEL,
} from '../../cluster/artifacts/probes.ts';
import { type ImageReference, nameAtDigest, parseReference } from '../../cluster/artifacts/reference.ts';
import { KplayError } from '../../model/errors.ts';
import type { Change, Output, Step } from '../../model/module.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { binDirectoryArg, bundledInput, bundleOf, lockOf, sourcesArg } from './artifact-args.ts';

const args = argsOf(() => ({
  name: str.describe('The image reference. One that the lock file lacks is pulled by its tag.'),
  pinned: bool.default(false).describe("Exempt it from the kubelet's image garbage collection."),
  bin_dir: binDirectoryArg(),
  sources: sourcesArg(),
}));

interface Ready {
  readonly image: ImageReference;
  readonly digest: string | undefined;
  readonly isPinned: boolean;
  readonly binDirectory: string;
  readonly bundle: string | undefined;
}

const ENDPOINT = 'unix:///run/containerd/containerd.sock';
/** containerd records an image durably, but leaves its unpacked layers in the page cache. */
const FLUSH = 'sync -f /var/lib/containerd 2>/dev/null || sync';

const sourceOf = (image: ImageReference, digest: string | undefined): string =>
  digest === undefined ? image.name : nameAtDigest(image, digest);

const failure =
  (message: string, hint: string) =>
  ({ stderr }: Output): KplayError => {
    const detail = stderr.toString().trim();
    const last = detail.split('\n').at(-1) ?? '';
    return new KplayError('E_ACT', `${message}: ${/msg="(.*)"$/.exec(last)?.[1]?.replaceAll('\\"', '"') ?? last}`, { hint, detail });
  };

/** Through the CRI, as the kubelet pulls: with containerd's own mirrors, logins, proxy and snapshotter. */
const pullStep = ({ image, digest, binDirectory }: Ready): Step => ({
  script: sh`${raw(ctrFunction(binDirectory))}
pull() { crictl --runtime-endpoint ${ENDPOINT} --image-endpoint ${ENDPOINT} pull ${sourceOf(image, digest)}; }
pull || { sleep 1; pull; } || { sleep 3; pull; } || exit
${raw(FLUSH)}`,
  explain: failure(
    `cannot pull ${image.name}`,
    'check artifact_mirror, artifact_ca, artifact_logins and artifact_proxy, and that the registry has the locked digest',
  ),
});

/** containerd stores each blob under the digest that it computes, so the root's digest vouches for the whole image. */
const importStep = ({ image, binDirectory }: Ready, bundle: string, digest: string, machineName: string): Step => {
  const architecture = architectureOf(machineName);
  const archive = bundledImagePath(bundle, image, digest, architecture);
  const stdin = bundledInput(archive);
  if (stdin === undefined) throw new KplayError('E_FILE', `the bundle ${bundle} lacks ${image.name}`, { hint: rebuildHint(architecture) });
  const name = nameAtDigest(image, digest);
  return {
    script: sh`${raw(ctrFunction(binDirectory))}
discard() { k8s_ctr images remove ${name} >/dev/null 2>&1; exit 1; }
k8s_ctr images import --local --platform ${`linux/${architecture}`} - || discard
${raw(listImage(name))} | grep -qF ${` ${digest} `} || { echo ${`the archive does not have ${digest}`} >&2; discard; }
${raw(FLUSH)}`,
    stdin,
    explain: failure(`cannot import ${archive}`, `if the archive is damaged, delete it and ${rebuildHint(architecture)}`),
  };
};

export const artifactImage = definePrepared<{ local: LocalImage | undefined; machine: string }, Ready>()({
  name: 'artifact_image',
  summary: "Pull an image by its locked digest, or import it from a bundle, and tag it in containerd's namespace k8s.io.",
  args,
  reach: 'host',

  prepare({ name, pinned, bin_dir, sources }) {
    const image = parseReference(name);
    return { image, digest: lockedDigest(lockOf(sources), image), isPinned: pinned, binDirectory: bin_dir, bundle: bundleOf(sources) };
  },
  observe: ({ image, binDirectory }) => ({ local: localImage(binDirectory, image.name), machine }),
  analyze({ image, digest, isPinned }, { local }) {
    const changes: Change[] = [];
    if (local === undefined || (digest ?? local.digest) !== local.digest)
      changes.push({ path: image.name, key: 'digest', before: local?.digest ?? null, after: digest ?? 'that of the tag' });
    if (isPinned && local?.isPinned !== true) changes.push({ path: image.name, key: 'pinned', before: false, after: true });
    return changes;
  },
  act(ready, seen, changes) {
    const { image, digest, bundle, isPinned, binDirectory } = ready;
    const ctr = (words: readonly string[]): Step => ({ script: `${ctrFunction(binDirectory)}\n${sh`k8s_ctr images ${words}`}` });
    const steps: Step[] = [];
    if (changes.some(({ key }) => key === 'digest')) {
      steps.push(bundle === undefined || digest === undefined ? pullStep(ready) : importStep(ready, bundle, digest, seen.machine));
      const source = sourceOf(image, digest);
      if (source !== image.name) steps.push(ctr(['tag', '--local', '--force', source, image.name]));
    }
    return isPinned ? [...steps, ctr(['label', image.name, PINNED_LABEL])] : steps;
  },
  result: ({ image, digest }, { local }) => ({ image: image.name, digest: digest ?? local?.digest ?? null }),
});
