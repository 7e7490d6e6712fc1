import { SEMANTICS } from '../../../model/semantics.ts';
import { group } from '../option.ts';
import * as type from '../value-types.ts';

export const vaultPasswords = group({
  vaultIds: {
    type: type.vaultIds,
    flag: '--vault-id <label@file>',
    help: 'a vault password by its label: from a file, a program, or LABEL@prompt; repeatable',
    ansible: ['defaults', 'vault_identity_list', 'ANSIBLE_VAULT_IDENTITY_LIST'],
    docs: 'vault passwords by label',
  },
  vaultPasswordFiles: {
    type: type.vaultPasswordFiles,
    flag: '--vault-pass-file, --vault-password-file <file>',
    help: 'read a vault password from a file or a program; repeatable',
    ansible: ['defaults', 'vault_password_file', 'ANSIBLE_VAULT_PASSWORD_FILE'],
    docs: 'read the vault password from a file or a program',
  },
  askVaultPass: {
    type: type.yesNo,
    flag: '-J, --ask-vault-pass',
    alias: '--ask-vault-password',
    help: 'ask for the vault password',
    conflicts: ['vaultPasswordFiles'],
    ansible: ['defaults', 'ask_vault_pass', 'ANSIBLE_ASK_VAULT_PASS'],
  },
  vaultIdMatch: {
    type: type.yesNo,
    ansible: ['defaults', 'vault_id_match', 'ANSIBLE_VAULT_ID_MATCH'],
    docs: 'try passwords of the same label only',
  },
});

export const hosts = group({
  inventory: {
    type: type.inventories,
    flag: '-i, --inventory <path>',
    alias: '--inventory-file <path>',
    help: 'inventory file, script or folder, or a comma separated host list; repeatable',
    config: 'inventory',
    ansible: ['defaults', 'inventory', 'ANSIBLE_INVENTORY'],
    docs: 'files, scripts or folders that say which hosts there are; `/etc/ansible/hosts` where nothing is set',
  },
  limit: { type: type.textOrFile, flag: '-l, --limit <pattern>', help: 'only these hosts' },
  extraVars: { type: type.textsOrFiles, flag: '-e, --extra-vars <vars>', help: 'k=v, YAML, JSON or @file; repeatable', default: [] },
  semantics: {
    type: type.oneOf(SEMANTICS),
    flag: '--semantics <version>',
    help: 'whose semantics: those of ansible-core 2.18, or of 2.19 and later',
    config: 'semantics',
    docs: 'whose semantics: those of ansible-core 2.18, or of 2.19 and later; where nothing is set, [the project says](ansible-differences.md#templates-of-ansible-core-219-and-later)',
  },
  hashBehaviour: {
    type: type.oneOf(['replace', 'merge']),
    ansible: ['defaults', 'hash_behaviour', 'ANSIBLE_HASH_BEHAVIOUR'],
    docs: '`merge`: a dict that is defined several times is all of them as one, and not just the highest',
  },
  jinjaExtensions: {
    type: type.list,
    ansible: ['defaults', 'jinja2_extensions', 'ANSIBLE_JINJA2_EXTENSIONS'],
    docs: '`jinja2.ext.do` and `jinja2.ext.loopcontrols`, for the tags `do`, `break` and `continue`',
  },
  jinjaNative: {
    type: type.yesNo,
    ansible: ['defaults', 'jinja2_native', 'ANSIBLE_JINJA2_NATIVE'],
    docs: 'what templates make keeps its type, as it always does with `semantics: "2.19"`',
    default: false,
  },
  /** `{file}`, `{host}`, `{uid}` and strftime's `%` stand for those of the template. */
  managed: { type: type.text, ansible: ['defaults', 'ansible_managed'], docs: 'what `{{ ansible_managed }}` says' },
  inventoryPlugins: {
    type: type.inventoryPlugins,
    ansible: ['inventory', 'enable_plugins', 'ANSIBLE_INVENTORY_ENABLED'],
    docs: 'what tries to read a source, in this order: `host_list`, `advanced_host_list`, `script`, `auto`, `constructed`, `yaml`, `ini`, and plugins in Python (`toml` is one)',
  },
  anyUnparsedFails: {
    type: type.yesNo,
    ansible: ['inventory', 'any_unparsed_is_failed', 'ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED'],
    docs: 'whether a source that cannot be read is an error, or a warning; where nothing is set, it is an error unless none of the sources exists',
  },
  allUnparsedFail: {
    type: type.yesNo,
    ansible: ['inventory', 'unparsed_is_failed', 'ANSIBLE_INVENTORY_UNPARSED_FAILED'],
    docs: 'it is an error if no source can be read',
    default: false,
  },
  warnsOfNone: {
    type: type.yesNo,
    ansible: ['inventory', 'inventory_unparsed_warning', 'ANSIBLE_INVENTORY_UNPARSED_WARNING'],
    docs: 'warn if no source can be read',
    default: true,
  },
  warnsOfLocalhost: {
    type: type.yesNo,
    ansible: ['defaults', 'localhost_warning', 'ANSIBLE_LOCALHOST_WARNING'],
    docs: 'warn where there is no host but the implicit localhost',
    default: true,
  },
  groupNames: {
    type: type.oneOf(['always', 'never', 'ignore', 'silently']),
    ansible: ['defaults', 'force_valid_group_names', 'ANSIBLE_TRANSFORM_INVALID_GROUP_CHARS'],
    docs: "whether `_` replaces what a variable's name cannot have in group names: `always`, `silently`, or `never`, which warns, or `ignore`",
  },
  varsRoot: {
    type: type.oneOf(['top', 'bottom', 'playbook_dir', 'all']),
    ansible: ['defaults', 'playbook_vars_root', 'ANSIBLE_PLAYBOOK_VARS_ROOT'],
    docs: 'where `group_vars` and `host_vars` are besides the inventory: beside the playbook, or for tasks in their role (`bottom`), or in `all` roles around them and beside their file',
    default: 'top',
  },
  pluginFilters: {
    type: type.path,
    ansible: ['defaults', 'plugin_filters_cfg', 'ANSIBLE_PLUGIN_FILTERS_CFG'],
    docs: 'a YAML file whose `module_rejectlist` names modules that may not be used; where nothing is set `/etc/ansible/plugin_filters.yml`',
  },
  varsPlugins: {
    type: type.paths(':'),
    ansible: ['defaults', 'vars_plugins', 'ANSIBLE_VARS_PLUGINS'],
    docs: 'folders of your own vars plugins, besides `vars_plugins` beside playbooks',
    default: ['~/.ansible/plugins/vars', '/usr/share/ansible/plugins/vars'],
  },
  varsPluginsEnabled: {
    type: type.list,
    ansible: ['defaults', 'vars_plugins_enabled', 'ANSIBLE_VARS_ENABLED'],
    docs: 'vars plugins of collections, and your own that ask for it',
    default: ['host_group_vars'],
  },
  ignoreExtensions: {
    type: type.list,
    ansible: ['defaults', 'inventory_ignore_extensions', 'ANSIBLE_INVENTORY_IGNORE'],
    ansibleToo: ['inventory', 'ignore_extensions'],
    docs: 'ends of names that are passed over in a folder of sources',
  },
  ignorePatterns: {
    type: type.list,
    ansible: ['defaults', 'inventory_ignore_patterns', 'ANSIBLE_INVENTORY_IGNORE_REGEX'],
    ansibleToo: ['inventory', 'ignore_patterns'],
    docs: 'regular expressions for the same',
  },
  patternMismatch: {
    type: type.oneOf(['warning', 'error', 'ignore']),
    ansible: ['inventory', 'host_pattern_mismatch', 'ANSIBLE_HOST_PATTERN_MISMATCH'],
    docs: 'what a pattern is that names nothing',
  },
});

export const connection = group(
  {
    forks: {
      type: type.atLeast(1),
      flag: '-f, --forks <n>',
      help: 'hosts worked on at a time',
      config: 'forks',
      ansible: ['defaults', 'forks', 'ANSIBLE_FORKS'],
      // Ansible's 5 is for forked interpreters; a connection here is one socket.
      default: 50,
    },
    user: {
      type: type.text,
      flag: '-u, --user <name>',
      help: 'log in as this user',
      config: 'remote_user',
      ansible: ['defaults', 'remote_user', 'ANSIBLE_REMOTE_USER'],
    },
    privateKeyFile: {
      type: type.path,
      flag: '--key-file, --private-key <file>',
      help: 'log in with this key',
      config: 'private_key_file',
      ansible: ['defaults', 'private_key_file', 'ANSIBLE_PRIVATE_KEY_FILE'],
    },
    timeoutMs: {
      type: type.seconds,
      flag: '-T, --timeout <seconds>',
      help: 'how long a host may take to answer',
      config: 'timeout',
      ansible: ['defaults', 'timeout', 'ANSIBLE_TIMEOUT'],
      docs: 'seconds a host may take to answer',
      // OpenSSH's and Ansible's ConnectTimeout.
      default: 10_000,
    },
    connection: {
      type: type.text,
      flag: '-c, --connection <type>',
      help: 'ssh, local or openssh',
      ansible: ['defaults', 'transport', 'ANSIBLE_TRANSPORT'],
    },
    askPass: {
      type: type.yesNo,
      flag: '-k, --ask-pass',
      help: 'ask for the login password',
      ansible: ['defaults', 'ask_pass', 'ANSIBLE_ASK_PASS'],
      default: false,
    },
    passwordFile: {
      type: type.passwordFile,
      flag: '--conn-pass-file, --connection-password-file <file>',
      help: 'read the login password from a file',
      ansible: ['defaults', 'connection_password_file', 'ANSIBLE_CONNECTION_PASSWORD_FILE'],
    },
    acceptNew: {
      type: type.yesNo,
      flag: '--accept-new',
      help: 'record host keys never seen before; changed ones stay refused',
      default: false,
    },
    hostKeyChecking: {
      type: type.yesNo,
      config: 'host_key_checking',
      ansible: ['defaults', 'host_key_checking', 'ANSIBLE_HOST_KEY_CHECKING'],
      docs: 'refuse hosts whose key is not known',
      default: true,
    },
    keepMs: {
      type: type.duration,
      flag: '--keep-connections <time>',
      help: 'leave connections open for the next run, such as 60s; 0s does not',
      config: 'keep_connections',
      docs: 'seconds that connections stay open for the next run; 0: not at all, whatever `ssh_args` say (keep.md)',
    },
    port: {
      type: type.atLeast(0),
      ansible: ['defaults', 'remote_port', 'ANSIBLE_REMOTE_PORT'],
      docs: 'the port of hosts that have no other',
    },
    sshArgs: {
      type: type.text,
      ansible: ['ssh_connection', 'ssh_args', 'ANSIBLE_SSH_ARGS'],
      docs: 'arguments of ssh, as `ansible_ssh_args`; ControlMaster with ControlPersist keeps connections between runs (keep.md)',
    },
    sshCommonArgs: {
      type: type.text,
      flag: '--ssh-common-args <args>',
      help: 'arguments of ssh for every host, such as a ProxyCommand',
      ansible: ['ssh_connection', 'ssh_common_args', 'ANSIBLE_SSH_COMMON_ARGS'],
      docs: 'as `ansible_ssh_common_args`',
    },
    sshExtraArgs: {
      type: type.text,
      flag: '--ssh-extra-args <args>',
      help: 'further arguments of ssh',
      ansible: ['ssh_connection', 'ssh_extra_args', 'ANSIBLE_SSH_EXTRA_ARGS'],
      docs: 'as `ansible_ssh_extra_args`',
    },
    sftpExtraArgs: { type: type.text, flag: '--sftp-extra-args <args>', refused: 'files go over the connection that commands use' },
    scpExtraArgs: { type: type.text, flag: '--scp-extra-args <args>', refused: 'files go over the connection that commands use' },
  },
  'Connection:',
);

export const privilegeEscalation = group(
  {
    become: {
      type: type.yesNo,
      flag: '-b, --become',
      help: 'run tasks as another user',
      config: 'become',
      ansible: ['privilege_escalation', 'become', 'ANSIBLE_BECOME'],
      default: false,
    },
    becomeMethod: {
      type: type.text,
      flag: '--become-method <method>',
      help: 'sudo or su',
      config: 'become_method',
      ansible: ['privilege_escalation', 'become_method', 'ANSIBLE_BECOME_METHOD'],
    },
    becomeUser: {
      type: type.text,
      flag: '--become-user <name>',
      help: 'the user to become',
      config: 'become_user',
      ansible: ['privilege_escalation', 'become_user', 'ANSIBLE_BECOME_USER'],
    },
    askBecomePass: {
      type: type.yesNo,
      flag: '-K, --ask-become-pass',
      help: 'ask for the password that becoming needs',
      config: 'become_ask_pass',
      ansible: ['privilege_escalation', 'become_ask_pass', 'ANSIBLE_BECOME_ASK_PASS'],
    },
    becomePasswordFile: {
      type: type.passwordFile,
      flag: '--become-pass-file, --become-password-file <file>',
      help: 'read it from a file',
      config: 'become_password_file',
      ansible: ['defaults', 'become_password_file', 'ANSIBLE_BECOME_PASSWORD_FILE'],
      docs: 'read that password from a file or a program',
    },
    becomeFlags: {
      type: type.text,
      ansible: ['privilege_escalation', 'become_flags', 'ANSIBLE_BECOME_FLAGS'],
      docs: 'arguments of sudo or su',
    },
    becomeSameUser: {
      type: type.yesNo,
      ansible: ['privilege_escalation', 'become_allow_same_user', 'ANSIBLE_BECOME_ALLOW_SAME_USER'],
      docs: 'become the user who is logged in, too',
      default: false,
    },
  },
  'Becoming another user:',
);
