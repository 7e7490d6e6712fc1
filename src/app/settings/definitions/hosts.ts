import { SEMANTICS } from '../../../model/semantics.ts';
import { group } from '../option.ts';
import * as type from '../value-types.ts';

export const vaultPasswords = group(
  {
    vaultIds: {
      type: type.vaultIds,
      flag: '--vault-id <label@file>',
      help: 'vault ID and its password source: a file, a script, or LABEL@prompt; repeatable',
      ansible: ['defaults', 'vault_identity_list', 'ANSIBLE_VAULT_IDENTITY_LIST'],
      docs: 'vault IDs with their password sources, as `LABEL@FILE`',
    },
    vaultPasswordFiles: {
      type: type.vaultPasswordFiles,
      flag: '--vault-pass-file, --vault-password-file <file>',
      help: 'read a vault password from a file or a script; repeatable',
      ansible: ['defaults', 'vault_password_file', 'ANSIBLE_VAULT_PASSWORD_FILE'],
      docs: 'read the vault password from a file or a script',
    },
    askVaultPass: {
      type: type.yesNo,
      flag: '-J, --ask-vault-pass',
      alias: '--ask-vault-password',
      help: 'prompt for the vault password',
      conflicts: ['vaultPasswordFiles'],
      ansible: ['defaults', 'ask_vault_pass', 'ANSIBLE_ASK_VAULT_PASS'],
    },
    vaultIdMatch: {
      type: type.yesNo,
      ansible: ['defaults', 'vault_id_match', 'ANSIBLE_VAULT_ID_MATCH'],
      docs: 'decrypt only with passwords whose vault ID matches that of the encrypted data',
    },
  },
  'Vault:',
);

export const hosts = group(
  {
    inventory: {
      type: type.inventories,
      flag: '-i, --inventory <path>',
      alias: '--inventory-file <path>',
      help: 'inventory file, script or directory, or a comma-separated host list; repeatable',
      config: 'inventory',
      ansible: ['defaults', 'inventory', 'ANSIBLE_INVENTORY'],
      docs: 'inventory files, scripts or directories (default: `/etc/ansible/hosts`)',
    },
    limit: { type: type.textOrFile, flag: '-l, --limit <pattern>', help: 'limit to the hosts that match this pattern' },
    extraVars: {
      type: type.textsOrFiles,
      flag: '-e, --extra-vars <vars>',
      help: 'set variables: key=value, YAML, JSON or @file; repeatable',
      default: [],
    },
    semantics: {
      type: type.oneOf(SEMANTICS),
      flag: '--semantics <version>',
      help: 'evaluate templates like ansible-core 2.18, or like 2.19 and later',
      config: 'semantics',
      docs:
        'evaluate templates like ansible-core 2.18, or like 2.19 and later (default: [detected from the ' +
        'project](ansible-differences.md#templates-of-ansible-core-219-and-later))',
    },
    hashBehaviour: {
      type: type.oneOf(['replace', 'merge']),
      ansible: ['defaults', 'hash_behaviour', 'ANSIBLE_HASH_BEHAVIOUR'],
      docs: '`merge` combines dictionaries that are defined in several places; `replace` uses the one with the highest precedence',
    },
    jinjaExtensions: {
      type: type.list,
      ansible: ['defaults', 'jinja2_extensions', 'ANSIBLE_JINJA2_EXTENSIONS'],
      docs: 'Jinja extensions: `jinja2.ext.do` for the `do` tag, `jinja2.ext.loopcontrols` for `break` and `continue`',
    },
    jinjaNative: {
      type: type.yesNo,
      ansible: ['defaults', 'jinja2_native', 'ANSIBLE_JINJA2_NATIVE'],
      docs: 'keep the native types of template results; always on with `semantics: "2.19"`',
      default: false,
    },
    /** `{file}`, `{host}`, `{uid}` and strftime's `%` stand for those of the template. */
    managed: { type: type.text, ansible: ['defaults', 'ansible_managed'], docs: 'the text of `{{ ansible_managed }}`' },
    inventoryPlugins: {
      type: type.inventoryPlugins,
      ansible: ['inventory', 'enable_plugins', 'ANSIBLE_INVENTORY_ENABLED'],
      docs:
        'inventory plugins to try, in order: `host_list`, `advanced_host_list`, `script`, `auto`, `constructed`, `yaml`, ' +
        '`ini`, and Python plugins such as `toml`',
    },
    anyUnparsedFails: {
      type: type.yesNo,
      ansible: ['inventory', 'any_unparsed_is_failed', 'ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED'],
      docs: 'fail, instead of warning, if any inventory source cannot be parsed (default: fail unless none of the sources exists)',
    },
    allUnparsedFail: {
      type: type.yesNo,
      ansible: ['inventory', 'unparsed_is_failed', 'ANSIBLE_INVENTORY_UNPARSED_FAILED'],
      docs: 'fail if no inventory source can be parsed',
      default: false,
    },
    warnsOfNone: {
      type: type.yesNo,
      ansible: ['inventory', 'inventory_unparsed_warning', 'ANSIBLE_INVENTORY_UNPARSED_WARNING'],
      docs: 'warn if no inventory source can be parsed',
      default: true,
    },
    warnsOfLocalhost: {
      type: type.yesNo,
      ansible: ['defaults', 'localhost_warning', 'ANSIBLE_LOCALHOST_WARNING'],
      docs: 'warn if the implicit localhost is the only host',
      default: true,
    },
    groupNames: {
      type: type.oneOf(['always', 'never', 'ignore', 'silently']),
      ansible: ['defaults', 'force_valid_group_names', 'ANSIBLE_TRANSFORM_INVALID_GROUP_CHARS'],
      docs: 'replace invalid characters in group names with `_`: `always` (and warn), `silently`, `never` (only warn) or `ignore`',
    },
    varsRoot: {
      type: type.oneOf(['top', 'bottom', 'playbook_dir', 'all']),
      ansible: ['defaults', 'playbook_vars_root', 'ANSIBLE_PLAYBOOK_VARS_ROOT'],
      docs:
        "where to find `group_vars` and `host_vars` besides the inventory: next to the playbook (`top`), in the task's role " +
        '(`bottom`), or in every enclosing role and next to the task file (`all`)',
      default: 'top',
    },
    pluginFilters: {
      type: type.path,
      ansible: ['defaults', 'plugin_filters_cfg', 'ANSIBLE_PLUGIN_FILTERS_CFG'],
      docs: 'YAML file whose `module_rejectlist` lists forbidden modules (default: `/etc/ansible/plugin_filters.yml`)',
    },
    varsPlugins: {
      type: type.paths(':'),
      ansible: ['defaults', 'vars_plugins', 'ANSIBLE_VARS_PLUGINS'],
      docs: 'directories of vars plugins, in addition to `vars_plugins` next to playbooks',
      default: ['~/.ansible/plugins/vars', '/usr/share/ansible/plugins/vars'],
    },
    varsPluginsEnabled: {
      type: type.list,
      ansible: ['defaults', 'vars_plugins_enabled', 'ANSIBLE_VARS_ENABLED'],
      docs: 'vars plugins to enable: those in collections, and local ones that require it',
      default: ['host_group_vars'],
    },
    ignoreExtensions: {
      type: type.list,
      ansible: ['defaults', 'inventory_ignore_extensions', 'ANSIBLE_INVENTORY_IGNORE'],
      ansibleFallback: ['inventory', 'ignore_extensions'],
      docs: 'file name suffixes to skip in an inventory directory',
    },
    ignorePatterns: {
      type: type.list,
      ansible: ['defaults', 'inventory_ignore_patterns', 'ANSIBLE_INVENTORY_IGNORE_REGEX'],
      ansibleFallback: ['inventory', 'ignore_patterns'],
      docs: 'regular expressions for file names to skip in an inventory directory',
    },
    patternMismatch: {
      type: type.oneOf(['warning', 'error', 'ignore']),
      ansible: ['inventory', 'host_pattern_mismatch', 'ANSIBLE_HOST_PATTERN_MISMATCH'],
      docs: 'what to do if a host pattern matches nothing: `warning`, `error` or `ignore`',
    },
  },
  'Inventory and variables:',
);

export const connection = group(
  {
    forks: {
      type: type.atLeast(1),
      flag: '-f, --forks <n>',
      help: 'number of hosts to work on in parallel (default: 50)',
      docs: 'number of hosts to work on in parallel',
      config: 'forks',
      ansible: ['defaults', 'forks', 'ANSIBLE_FORKS'],
      // Ansible's default of 5 suits forked interpreters; here a connection costs one socket.
      default: 50,
    },
    user: {
      type: type.text,
      flag: '-u, --user <name>',
      help: 'SSH user',
      config: 'remote_user',
      ansible: ['defaults', 'remote_user', 'ANSIBLE_REMOTE_USER'],
    },
    privateKeyFile: {
      type: type.path,
      flag: '--key-file, --private-key <file>',
      help: 'SSH private key',
      config: 'private_key_file',
      ansible: ['defaults', 'private_key_file', 'ANSIBLE_PRIVATE_KEY_FILE'],
    },
    timeoutMs: {
      type: type.seconds,
      flag: '-T, --timeout <seconds>',
      help: 'SSH connection timeout',
      config: 'timeout',
      ansible: ['defaults', 'timeout', 'ANSIBLE_TIMEOUT'],
      docs: 'SSH connection timeout in seconds',
      // OpenSSH's and Ansible's ConnectTimeout.
      default: 10_000,
    },
    connection: {
      type: type.text,
      flag: '-c, --connection <type>',
      help: "connection type: ssh (built-in client), openssh (the system's ssh) or local",
      ansible: ['defaults', 'transport', 'ANSIBLE_TRANSPORT'],
    },
    askPass: {
      type: type.yesNo,
      flag: '-k, --ask-pass',
      help: 'prompt for the SSH password',
      ansible: ['defaults', 'ask_pass', 'ANSIBLE_ASK_PASS'],
      default: false,
    },
    passwordFile: {
      type: type.passwordFile,
      flag: '--conn-pass-file, --connection-password-file <file>',
      help: 'read the SSH password from a file or a script',
      ansible: ['defaults', 'connection_password_file', 'ANSIBLE_CONNECTION_PASSWORD_FILE'],
    },
    acceptNew: {
      type: type.yesNo,
      flag: '--accept-new',
      help: 'add unknown host keys to known_hosts; changed keys are still rejected',
      default: false,
    },
    hostKeyChecking: {
      type: type.yesNo,
      config: 'host_key_checking',
      ansible: ['defaults', 'host_key_checking', 'ANSIBLE_HOST_KEY_CHECKING'],
      docs: 'reject hosts whose SSH host key is unknown',
      default: true,
    },
    keepMs: {
      type: type.duration,
      flag: '--keep-connections <time>',
      help: 'keep SSH connections open for later runs for this long, such as 60s; 0s disables it',
      config: 'keep_connections',
      docs:
        'seconds to keep [persistent connections](../guides/persistent-connections.md) open after a run; 0 disables them, even ' +
        'if `ssh_args` has ControlPersist',
    },
    port: {
      type: type.atLeast(0),
      ansible: ['defaults', 'remote_port', 'ANSIBLE_REMOTE_PORT'],
      docs: 'default SSH port',
    },
    sshArgs: {
      type: type.text,
      ansible: ['ssh_connection', 'ssh_args', 'ANSIBLE_SSH_ARGS'],
      docs:
        'SSH arguments, like `ansible_ssh_args`; ControlMaster with ControlPersist enables [persistent ' +
        'connections](../guides/persistent-connections.md)',
    },
    sshCommonArgs: {
      type: type.text,
      flag: '--ssh-common-args <args>',
      help: 'SSH arguments for all hosts, such as a ProxyJump through a bastion',
      ansible: ['ssh_connection', 'ssh_common_args', 'ANSIBLE_SSH_COMMON_ARGS'],
      docs: 'SSH arguments for all hosts, like `ansible_ssh_common_args`',
    },
    sshExtraArgs: {
      type: type.text,
      flag: '--ssh-extra-args <args>',
      help: 'additional SSH arguments',
      ansible: ['ssh_connection', 'ssh_extra_args', 'ANSIBLE_SSH_EXTRA_ARGS'],
      docs: 'additional SSH arguments, like `ansible_ssh_extra_args`',
    },
    sftpExtraArgs: {
      type: type.text,
      flag: '--sftp-extra-args <args>',
      refused: 'kplay transfers files over the SSH connection itself, without sftp',
    },
    scpExtraArgs: {
      type: type.text,
      flag: '--scp-extra-args <args>',
      refused: 'kplay transfers files over the SSH connection itself, without scp',
    },
  },
  'Connection:',
);

export const privilegeEscalation = group(
  {
    become: {
      type: type.yesNo,
      flag: '-b, --become',
      help: 'run tasks as root, or as the user in --become-user',
      config: 'become',
      ansible: ['privilege_escalation', 'become', 'ANSIBLE_BECOME'],
      default: false,
    },
    becomeMethod: {
      type: type.text,
      flag: '--become-method <method>',
      help: 'privilege escalation method: sudo or su',
      config: 'become_method',
      ansible: ['privilege_escalation', 'become_method', 'ANSIBLE_BECOME_METHOD'],
    },
    becomeUser: {
      type: type.text,
      flag: '--become-user <name>',
      help: 'user to run tasks as (default: root)',
      config: 'become_user',
      ansible: ['privilege_escalation', 'become_user', 'ANSIBLE_BECOME_USER'],
    },
    askBecomePass: {
      type: type.yesNo,
      flag: '-K, --ask-become-pass',
      help: 'prompt for the sudo or su password',
      config: 'become_ask_pass',
      ansible: ['privilege_escalation', 'become_ask_pass', 'ANSIBLE_BECOME_ASK_PASS'],
    },
    becomePasswordFile: {
      type: type.passwordFile,
      flag: '--become-pass-file, --become-password-file <file>',
      help: 'read the sudo or su password from a file or a script',
      config: 'become_password_file',
      ansible: ['defaults', 'become_password_file', 'ANSIBLE_BECOME_PASSWORD_FILE'],
    },
    becomeFlags: {
      type: type.text,
      ansible: ['privilege_escalation', 'become_flags', 'ANSIBLE_BECOME_FLAGS'],
      docs: 'arguments for sudo or su',
    },
    becomeSameUser: {
      type: type.yesNo,
      ansible: ['privilege_escalation', 'become_allow_same_user', 'ANSIBLE_BECOME_ALLOW_SAME_USER'],
      docs: 'run sudo or su even if the SSH user is already the become user',
      default: false,
    },
  },
  'Privilege escalation:',
);
