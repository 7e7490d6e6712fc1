import { group } from '../option.ts';
import * as type from '../value-types.ts';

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
      help: "connection type: ssh, openssh (always the system's ssh) or local",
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
      ansibleFallback: ['ssh_connection', 'host_key_checking'],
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
    sshExecutable: {
      type: type.text,
      ansible: ['ssh_connection', 'ssh_executable', 'ANSIBLE_SSH_EXECUTABLE'],
      docs: 'program to run instead of the built-in SSH client, like `ansible_ssh_executable`',
    },
    sshpassPrompt: {
      type: type.text,
      ansible: ['ssh_connection', 'sshpass_prompt', 'ANSIBLE_SSHPASS_PROMPT'],
      docs: 'part of the prompt that the SSH password answers, like `ansible_sshpass_prompt`',
    },
    pkcs11Provider: {
      type: type.text,
      ansible: ['ssh_connection', 'pkcs11_provider', 'ANSIBLE_PKCS11_PROVIDER'],
      docs: 'PKCS#11 library of a smart card whose PIN is the SSH password, like `ansible_ssh_pkcs11_provider`',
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
    becomeExe: {
      type: type.text,
      ansible: ['privilege_escalation', 'become_exe', 'ANSIBLE_BECOME_EXE'],
      docs: 'the command to run instead of sudo or su',
    },
    sudoUser: { type: type.text, ansible: ['sudo_become_plugin', 'user', 'ANSIBLE_SUDO_USER'], docs: '`become_user` for sudo' },
    sudoFlags: { type: type.text, ansible: ['sudo_become_plugin', 'flags', 'ANSIBLE_SUDO_FLAGS'], docs: '`become_flags` for sudo' },
    sudoExe: { type: type.text, ansible: ['sudo_become_plugin', 'executable', 'ANSIBLE_SUDO_EXE'], docs: '`become_exe` for sudo' },
    suUser: { type: type.text, ansible: ['su_become_plugin', 'user', 'ANSIBLE_SU_USER'], docs: '`become_user` for su' },
    suFlags: { type: type.text, ansible: ['su_become_plugin', 'flags', 'ANSIBLE_SU_FLAGS'], docs: '`become_flags` for su' },
    suExe: { type: type.text, ansible: ['su_become_plugin', 'executable', 'ANSIBLE_SU_EXE'], docs: '`become_exe` for su' },
    becomeSameUser: {
      type: type.yesNo,
      ansible: ['privilege_escalation', 'become_allow_same_user', 'ANSIBLE_BECOME_ALLOW_SAME_USER'],
      docs: 'run sudo or su even if the SSH user is already the become user',
      default: false,
    },
  },
  'Privilege escalation:',
);
