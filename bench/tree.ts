/** The directory that all playbooks write to on every host. */
export const ROOT = '/srv/kplay-bench';

/** The service that mixed.yml installs. */
export const SERVICE = 'kplay-bench';
const UNIT_FILE = `/etc/systemd/system/${SERVICE}.service`;

/** Holds files that differ in every run, such as keys. */
const RANDOM_FILES = './generated';
/** Prints names, types, modes, owners, link targets and checksums of the files, and the service's state. */
export const TREE = `[ -d ${ROOT} ] || exit 0
cd ${ROOT}
[ ! -e ${UNIT_FILE} ] || { set -- ${UNIT_FILE}; systemctl show -p ActiveState,UnitFileState,NeedDaemonReload ${SERVICE}; }
find . -path ${RANDOM_FILES} -prune -o -type d -exec stat -c '%n %f %U %G' {} + | sort
find . "$@" -path ${RANDOM_FILES} -prune -o ! -type d -exec stat -c '%N %f %U %G %s' {} + | sort
find . "$@" -path ${RANDOM_FILES} -prune -o -type f -exec sha256sum {} + | sort
`;

export const RESET = `[ ! -e ${UNIT_FILE} ] || { systemctl disable --now ${SERVICE}; rm ${UNIT_FILE}; systemctl daemon-reload; }
rm -rf ${ROOT} ${ROOT}.baseline`;

/** As many changes as a first run of files.yml, each with one process and no prior check. Files are written atomically. */
export const CHANGES = `set -e
mkdir ${ROOT}.baseline; cd ${ROOT}.baseline
for a in 1 2 3 4 5 6 7 8 9; do mkdir d$a; done
for a in 1 2 3; do for b in 0 1 2 3 4 5 6 7 8 9; do echo "$a$b" >new; mv new f$a$b; done; done
for a in 1 2 3 4; do ln -s d$a l$a; done
chmod 640 f10
sync -f .
`;
