import { posix } from 'node:path';
import { bundledFilePath, rebuildHint } from '../../cluster/artifacts/bundle.ts';
import type { Lock } from '../../cluster/artifacts/lock.ts';
import { directoryOf } from '../../cluster/artifacts/needs.ts';
import { architectureOf, machine } from '../../cluster/artifacts/probes.ts';
import { type FileVersion, releaseOf } from '../../cluster/artifacts/resolve.ts';
import { fileUrl, hostnameOf, loginFor, proxyFor, type Sources } from '../../cluster/artifacts/sources.ts';
import { FILE_NAMES, type ReleaseFile } from '../../cluster/artifacts/table.ts';
import { KplayError } from '../../model/errors.ts';
import type { Output, Step } from '../../model/module.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { trackTempDirectory, TEMP_PREFIX } from '../../hosts/shell/temp-files.ts';
import { argsOf, choice, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { curlQuote } from '../network/http-clients.ts';
import { bundledInput, bundleOf, checkVersion, directoryArg, lockOf, lockPathOf, sourcesArg, sourcesOf } from './artifact-args.ts';

const args = argsOf(() => ({
  name: choice(...FILE_NAMES).describe('The release file.'),
  version: str.describe('Its version.'),
  directory: directoryArg(),
  sources: sourcesArg(),
}));

interface Ready {
  readonly file: FileVersion;
  readonly path: string;
  readonly sources: Sources;
  readonly bundle: string | undefined;
  readonly lock: Lock;
  readonly lockPath: string;
}

const DOWNLOAD_FAILED = 80;
const WRONG_CHECKSUM = 81;
/** Of Debian, Red Hat and SUSE. curl's `cacert` replaces them, and a mirror may redirect to a public server. */
const SYSTEM_CAS = ['/etc/ssl/certs/ca-certificates.crt', '/etc/pki/tls/certs/ca-bundle.crt', '/etc/ssl/ca-bundle.pem'];

const curlConfig = (sources: Sources, url: URL): string => {
  const login = loginFor(sources, url);
  // Before 7.86 curl knows no CIDRs in this list.
  const direct = proxyFor(sources, url) ? sources.noProxy : [hostnameOf(url), ...sources.noProxy];
  const options = {
    url: url.href,
    proto: url.protocol === 'https:' ? '=https' : '=http,https',
    ...(login && { user: `${login.username}:${login.password}` }),
    ...(sources.proxy !== '' && { proxy: sources.proxy, noproxy: direct.includes('*') ? '*' : direct.join(',') }),
  };
  return Object.entries(options)
    .map(([name, value]) => `${name} = ${curlQuote(value)}`)
    .join('\n');
};

const download = (sources: Sources, url: URL): string => {
  const trust = sh`{ printf '%s' ${sources.ca}; cat ${SYSTEM_CAS} 2>/dev/null || :; } >"$work/ca"
set -- --cacert "$work/ca" --proxy-cacert "$work/ca"`;
  return sh`${raw(sources.ca === '' ? 'set --' : trust)}
printf '%s\n' ${curlConfig(sources, url)} |
  curl -q --config - "$@" --fail --silent --show-error --globoff --location --max-redirs 10 --retry 3 \
    --connect-timeout 30 --speed-limit 1 --speed-time 60 --output "$work/download" || exit ${DOWNLOAD_FAILED}`;
};

const unpack = ({ name }: FileVersion, { archiveDirectory }: ReleaseFile): string =>
  archiveDirectory === undefined
    ? sh`mv -- "$work/download" "$work/programs/"${name}`
    : sh`mkdir "$work/unpacked"
tar -xzof "$work/download" -C "$work/unpacked"
find "$work/unpacked/"${archiveDirectory} -maxdepth 1 -type f -perm -100 -exec mv -- {} "$work/programs/" ';'`;

/** The directory gets its name only when its content is on the disk, so that its existence proves it complete. */
const installScript = ({ file, path }: Ready, release: ReleaseFile, digest: string, receive: string): string => {
  const parent = posix.dirname(path);
  return sh`set -e
umask 022
mkdir -p -- ${parent}
${raw(trackTempDirectory(parent))}
work=$(mktemp -d ${parent}/"${TEMP_PREFIX}XXXXXX")
trap 'rm -rf -- "$work"' EXIT
trap 'exit 143' HUP INT TERM PIPE
${raw(receive)}
actual=sha256:$(sha256sum <"$work/download" | cut -c 1-64)
[ "$actual" = ${digest} ] || { echo "$actual" >&2; exit ${WRONG_CHECKSUM}; }
mkdir "$work/programs"
${raw(unpack(file, release))}
chmod 755 -- "$work/programs" "$work/programs"/*
sync -f "$work/programs" 2>/dev/null || sync
[ -d ${path} ] || mv -- "$work/programs" ${path}
if [ -e /sys/fs/selinux/enforce ]; then restorecon -R -- ${path} 2>/dev/null || :; fi`;
};

const explainer =
  (origin: string, digest: string, { lockPath }: Ready) =>
  ({ rc, stderr }: Output): KplayError | undefined => {
    const lines = stderr.toString().trim().split('\n');
    const reason = lines.findLast(line => line.startsWith('curl: (')) ?? lines.at(-1);
    if (rc === DOWNLOAD_FAILED)
      return new KplayError('E_ACT', `cannot download ${origin}: ${reason}`, {
        hint: 'check artifact_mirror, artifact_ca, artifact_logins and artifact_proxy',
      });
    if (rc !== WRONG_CHECKSUM) return undefined;
    return new KplayError('E_ACT', `checksum mismatch: ${origin} is ${reason}, but ${lockPath} has ${digest}`, {
      hint: "nothing was installed; replace the copy in the mirror or bundle with upstream's file",
    });
  };

const installStep = (ready: Ready, machineName: string): Step => {
  const { file, path, sources, bundle, lock, lockPath } = ready;
  const architecture = architectureOf(machineName);
  const release = releaseOf(file, architecture);
  const digest = lock.files[release.url];
  if (digest === undefined)
    throw new KplayError('E_STATE', `${lockPath} has no checksum for ${release.url}`, {
      hint: 'run site.yaml or upgrade.yaml with this version, which records it',
    });
  const step = (origin: string, receive: string): Step => ({
    script: installScript(ready, release, digest, receive),
    writes: [path],
    explain: explainer(origin, digest, ready),
  });
  if (bundle === undefined) {
    const url = fileUrl(sources, release.url);
    return step(url.href, download(sources, url));
  }
  const bundled = bundledFilePath(bundle, release.url);
  const stdin = bundledInput(bundled);
  if (stdin === undefined) throw new KplayError('E_FILE', `the bundle ${bundle} lacks ${release.url}`, { hint: rebuildHint(architecture) });
  return { ...step(bundled, sh`cat >"$work/download"`), stdin };
};

export const artifactFile = definePrepared<{ at: Stat; machine: string }, Ready>()({
  name: 'artifact_file',
  summary: 'Download a release file or upload it from a bundle, verify it against the lock file, and unpack its programs.',
  args,
  reach: 'host',

  async prepare({ name, version, directory, sources }, controller) {
    const file = { name, version: checkVersion(name, version.replace(/^v/, '')) };
    return {
      file,
      path: posix.join(directory, directoryOf(file)),
      sources: await sourcesOf(sources, controller),
      bundle: bundleOf(sources),
      lock: lockOf(sources),
      lockPath: lockPathOf(sources),
    };
  },
  observe: ({ path }) => ({ at: { kind: stat, subject: path }, machine }),
  analyze({ path }, { at }) {
    if (at.target?.type === 'directory') return [];
    if (at.node) throw new KplayError('E_STATE', `${path} is not a directory`, { hint: 'move it away' });
    return [{ path, key: 'state', before: 'absent', after: 'directory' }];
  },
  act: (ready, seen) => [installStep(ready, seen.machine)],
  result: ({ path }) => ({ path }),
});
