import { raw, sh } from '../hosts/shell/sh.ts';
import { STRIP_SYS_RESOURCE } from './base.ts';
import type { Files } from './files.ts';
import { SYSTEM_PATH } from './run.ts';

const DIRECTORY = '/usr/lib/kplay-lab';

// `runc exec` reads the capabilities from a file of its own, and a container whose postStart hook fails is killed.
const WRAPPER = sh`${raw(STRIP_SYS_RESOURCE)}
previous=
for arg do
  [ "$previous" != --process ] || sed -i 's/"CAP_SYS_RESOURCE",//g; s/,"CAP_SYS_RESOURCE"//g' "$arg"
  previous=$arg
done
PATH=${SYSTEM_PATH} exec runc "$@"
`;

/**
 * For a machine without CAP_SYS_RESOURCE: containerd's shims find a wrapper before any runc, whether a package or a release file brings that
 * later. The drop-in is outside /etc, so it outlives whatever a runbook does to the unit.
 */
export const RUNC_WRAPPER: Files = {
  [`${DIRECTORY}/runc`]: { text: WRAPPER, mode: 0o755 },
  '/usr/lib/systemd/system/containerd.service.d/kplay-lab.conf': `[Service]\nEnvironment=PATH=${DIRECTORY}:${SYSTEM_PATH}\n`,
};
