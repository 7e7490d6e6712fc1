import { LIMITS } from '../../../model/limits/limits.ts';
import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** `kplay galaxy install`. */
export const galaxyInstall = group(
  {
    requirements: {
      type: type.path,
      flag: '-r, --requirements-file <file>',
      help: 'install what this file lists, and keep a lock file beside it',
    },
    roleFile: { type: type.path, flag: '--role-file <file>', help: 'the same', isHidden: true, conflicts: ['requirements'] },
    path: {
      type: type.path,
      flag: '-p, --path <folder>',
      help: 'install there, not in the first folder of roles_path and collections_path',
    },
    pathToo: { type: type.path, flag: '--roles-path, --collections-path <folder>', help: 'the same', isHidden: true, conflicts: ['path'] },
    force: { type: type.yesNo, flag: '-f, --force', help: 'replace what is there' },
    forceWithDeps: { type: type.yesNo, flag: '--force-with-deps', help: 'and what that needs' },
    // commander's way: true unless it is given.
    deps: { type: type.yesNo, flag: '-n, --no-deps', help: 'without what they need' },
    upgrade: { type: type.yesNo, flag: '-U, --upgrade', help: 'get the newest that fits, whatever is there or locked' },
    pre: { type: type.yesNo, flag: '--pre', help: 'pre-releases of collections too' },
    ignoreCerts: { type: type.yesNo, flag: '-c, --ignore-certs', refused: 'name the authority that signed them in NODE_EXTRA_CA_CERTS' },
  },
  'What to install:',
);

/** `kplay galaxy list`. */
export const galaxyList = group({
  path: { type: type.path, flag: '-p, --path <directory>', help: 'list what is there too, before roles_path and collections_path' },
  pathToo: { type: type.path, flag: '--roles-path, --collections-path <directory>', help: 'the same', isHidden: true, conflicts: ['path'] },
});

export const galaxyServer = group(
  {
    server: {
      type: type.text,
      flag: '-s, --server <url>',
      help: 'ask this Galaxy server, by its address or its name in server_list',
      ansible: ['galaxy', 'server', 'ANSIBLE_GALAXY_SERVER'],
      docs: 'the Galaxy server, where there is no list',
      default: 'https://galaxy.ansible.com/api/',
    },
    galaxyTimeout: {
      type: type.atLeast(1),
      flag: '--timeout <seconds>',
      help: 'give up a download after so long without data',
      ansible: ['galaxy', 'server_timeout', 'ANSIBLE_GALAXY_SERVER_TIMEOUT'],
      docs: 'seconds without data after which a download from Galaxy is given up',
      default: LIMITS.galaxyStall.max,
    },
    serverList: {
      type: type.list,
      ansible: ['galaxy', 'server_list', 'ANSIBLE_GALAXY_SERVER_LIST'],
      docs: 'Galaxy servers by name; `[galaxy_server.NAME]` says where each is, and how to log in (galaxy.md)',
    },
    token: {
      type: type.text,
      flag: '--token, --api-key <token>',
      refused: 'others see command lines: put it into ANSIBLE_GALAXY_TOKEN, ansible.cfg or ~/.ansible/galaxy_token',
      ansible: ['galaxy', 'token', 'ANSIBLE_GALAXY_TOKEN'],
      docs: 'the token for it',
      isSecret: true,
    },
    tokenPath: {
      type: type.path,
      ansible: ['galaxy', 'token_path', 'ANSIBLE_GALAXY_TOKEN_PATH'],
      docs: 'a file that holds it; `~/.ansible/galaxy_token` where nothing is set',
    },
  },
  'Where from:',
);
