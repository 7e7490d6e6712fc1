import { LIMITS } from '../../../model/limits/limits.ts';
import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** `kplay galaxy install`. */
export const galaxyInstall = group(
  {
    requirements: {
      type: type.path,
      flag: '-r, --requirements-file <file>',
      help: 'install the roles and collections listed in this file, and write a lock file next to it',
    },
    roleFile: {
      type: type.path,
      flag: '--role-file <file>',
      help: 'alias of --requirements-file',
      isHidden: true,
      conflicts: ['requirements'],
    },
    path: {
      type: type.path,
      flag: '-p, --path <directory>',
      help: 'install into this directory (default: the first of roles_path or collections_path)',
    },
    pathToo: {
      type: type.path,
      flag: '--roles-path, --collections-path <directory>',
      help: 'alias of --path',
      isHidden: true,
      conflicts: ['path'],
    },
    force: { type: type.yesNo, flag: '-f, --force', help: 'reinstall roles and collections that are already installed' },
    forceWithDeps: { type: type.yesNo, flag: '--force-with-deps', help: 'like --force, and also reinstall dependencies' },
    // commander makes a `--no-` option true unless it is given.
    deps: { type: type.yesNo, flag: '-n, --no-deps', help: 'do not install dependencies' },
    upgrade: {
      type: type.yesNo,
      flag: '-U, --upgrade',
      help: 'install the newest matching versions, ignoring installed versions and the lock file',
    },
    pre: { type: type.yesNo, flag: '--pre', help: 'include pre-release versions of collections' },
    ignoreCerts: {
      type: type.yesNo,
      flag: '-c, --ignore-certs',
      refused: 'to trust a private CA, set NODE_EXTRA_CA_CERTS to its certificate file',
    },
  },
  'Installation:',
);

/** `kplay galaxy list`. */
export const galaxyList = group({
  path: { type: type.path, flag: '-p, --path <directory>', help: 'also search this directory, before roles_path and collections_path' },
  pathToo: {
    type: type.path,
    flag: '--roles-path, --collections-path <directory>',
    help: 'alias of --path',
    isHidden: true,
    conflicts: ['path'],
  },
});

export const galaxyServer = group(
  {
    server: {
      type: type.text,
      flag: '-s, --server <url>',
      help: 'Galaxy server: a URL, or a name from server_list',
      ansible: ['galaxy', 'server', 'ANSIBLE_GALAXY_SERVER'],
      docs: 'URL of the Galaxy server, used if `server_list` is not set',
      default: 'https://galaxy.ansible.com/api/',
    },
    galaxyTimeout: {
      type: type.atLeast(1),
      flag: '--timeout <seconds>',
      help: 'abort a download that receives no data for this long',
      ansible: ['galaxy', 'server_timeout', 'ANSIBLE_GALAXY_SERVER_TIMEOUT'],
      docs: 'seconds without data after which a download from Galaxy is aborted',
      default: LIMITS.galaxyStall.max,
    },
    serverList: {
      type: type.list,
      ansible: ['galaxy', 'server_list', 'ANSIBLE_GALAXY_SERVER_LIST'],
      docs:
        'names of Galaxy servers; each has its URL and credentials in a [`galaxy_server.NAME` ' +
        'section](../guides/roles-and-collections.md)',
    },
    token: {
      type: type.text,
      flag: '--token, --api-key <token>',
      refused: 'other users can see command lines: put the token in ANSIBLE_GALAXY_TOKEN, ansible.cfg or ~/.ansible/galaxy_token',
      ansible: ['galaxy', 'token', 'ANSIBLE_GALAXY_TOKEN'],
      docs: 'API token for the Galaxy server',
      isSecret: true,
    },
    tokenPath: {
      type: type.path,
      ansible: ['galaxy', 'token_path', 'ANSIBLE_GALAXY_TOKEN_PATH'],
      docs: 'file that contains the Galaxy API token (default: `~/.ansible/galaxy_token`)',
    },
  },
  'Server:',
);
