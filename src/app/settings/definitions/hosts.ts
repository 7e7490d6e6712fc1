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
    yamlExtensions: {
      type: type.list,
      ansible: ['inventory_plugin_yaml', 'yaml_valid_extensions', 'ANSIBLE_INVENTORY_PLUGIN_EXTS'],
      docs: 'file name extensions of YAML inventories (default: `.yaml`, `.yml`, `.json`)',
    },
    showsScriptStderr: {
      type: type.yesNo,
      ansible: ['inventory_plugin_script', 'always_show_stderr', 'ANSIBLE_INVENTORY_PLUGIN_SCRIPT_STDERR'],
      docs: 'show the stderr of an inventory script that succeeds',
      default: true,
    },
    inventoryUsesExtraVars: {
      type: type.yesNo,
      ansible: ['inventory_plugins', 'use_extra_vars', 'ANSIBLE_INVENTORY_USE_EXTRA_VARS'],
      docs: 'the default of `use_extra_vars` in `constructed` and other inventory plugins',
      default: false,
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
