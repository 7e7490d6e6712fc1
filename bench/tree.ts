/** The folder that all playbooks fill on every host. */
export const ROOT = '/srv/kplay-bench';

/** The service that mixed.yml installs beside it. */
export const SERVICE = 'kplay-bench';
const UNIT_FILE = `/etc/systemd/system/${SERVICE}.service`;

/** What no two runs make alike, as keys are. */
const DRAWN = './drawn';
/** Everything in them but times and inode numbers: names, kinds, permissions, owners, link targets, contents; whether the service runs and is enabled. */
export const TREE = `[ -d ${ROOT} ] || exit 0
cd ${ROOT}
[ ! -e ${UNIT_FILE} ] || { set -- ${UNIT_FILE}; systemctl show -p ActiveState,UnitFileState,NeedDaemonReload ${SERVICE}; }
find . -path ${DRAWN} -prune -o -type d -exec stat -c '%n %f %U %G' {} + | sort
find . "$@" -path ${DRAWN} -prune -o ! -type d -exec stat -c '%N %f %U %G %s' {} + | sort
find . "$@" -path ${DRAWN} -prune -o -type f -exec sha256sum {} + | sort
`;

export const RESET = `[ ! -e ${UNIT_FILE} ] || { systemctl disable --now ${SERVICE}; rm ${UNIT_FILE}; systemctl daemon-reload; }
rm -rf ${ROOT} ${ROOT}.floor`;

/** As many changes as a first run of files.yml makes, each by one program and with no look before it; a file comes by a rename, so nobody reads half of it. */
export const CHANGES = `set -e
mkdir ${ROOT}.floor; cd ${ROOT}.floor
for a in 1 2 3 4 5 6 7 8 9; do mkdir d$a; done
for a in 1 2 3; do for b in 0 1 2 3 4 5 6 7 8 9; do echo "$a$b" >new; mv new f$a$b; done; done
for a in 1 2 3 4; do ln -s d$a l$a; done
chmod 640 f10
sync -f .
`;
