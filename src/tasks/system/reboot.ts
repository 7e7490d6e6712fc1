import type * as z from 'zod';
import type { Fields } from '../../model/module.ts';
import { boot, bootScript } from '../../hosts/probes/boot.ts';
import { EXEC_IN_SESSION } from '../../hosts/shell/session.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { argsOf, int, list, optional, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';

const args = argsOf(() => ({
  reboot_timeout: int.default(600).describe('Seconds to wait for the host to return and the test command to succeed.'),
  connect_timeout: optional(int).describe("Timeout of each connection attempt in seconds. Unset: the run's connection timeout."),
  pre_reboot_delay: int.default(0).describe('Seconds between the warning and the reboot, rounded down to whole minutes.'),
  post_reboot_delay: int.default(0).describe('Seconds to wait before the first connection attempt.'),
  msg: str.default('Reboot initiated by Ansible').describe('Message shown to logged-in users.'),
  test_command: str.default('whoami').describe('Command that must succeed after the reboot.'),
  boot_time_command: optional(str).describe(
    'Command whose output changes with every boot. Unset: the boot ID and the start time of PID 1.',
  ),
  reboot_command: optional(str).describe('Command to use instead of shutdown(8).'),
  search_paths: optional(list).describe(
    "Directories to search first for shutdown or `reboot_command`. Then the user's PATH and the system's directories are searched.",
  ),
}));
type Args = z.output<typeof args>;

/** Where there is no shutdown, as with busybox, reboot does it. */
const rebootScript = ({ reboot_command, search_paths = [], pre_reboot_delay, msg }: Args): string => {
  const minutes = Math.floor(Math.max(0, pre_reboot_delay) / 60);
  const usual = sh`if command -v shutdown >/dev/null; then shutdown -r ${minutes} ${msg}; else reboot; fi`;
  return sh`PATH=${search_paths.map(directory => `${directory}:`).join('')}$PATH:/sbin:/bin:/usr/sbin:/usr/bin:/usr/local/sbin; export PATH
exec </dev/null
${raw(reboot_command === undefined ? usual : sh`(${raw(EXEC_IN_SESSION)} /bin/sh -c ${reboot_command})`)}`;
};

/** ansible.builtin.reboot: reboots the host and waits until it is back. */
export const reboot = defineModule<string>()({
  name: 'reboot',
  summary: 'Reboot the host and wait for it to return.',
  args,
  aliases: {
    reboot_timeout_sec: 'reboot_timeout',
    connect_timeout_sec: 'connect_timeout',
    pre_reboot_delay_sec: 'pre_reboot_delay',
    post_reboot_delay_sec: 'post_reboot_delay',
  },
  disruptive: true,
  endsPrefetch: true,
  reach: 'world',
  observe: ({ boot_time_command = '' }) => ({ kind: boot, subject: boot_time_command }),
  analyze: (_given, before) => [{ key: 'boot', before, after: 'another' }],
  act: params => [{ exit: 'any', script: rebootScript(params), writes: [] }],

  reconnection: (params, before) => ({
    timeoutMs: params.reboot_timeout * 1000,
    delayMs: Math.max(0, params.post_reboot_delay) * 1000,
    ...(params.connect_timeout !== undefined && { connectTimeoutMs: params.connect_timeout * 1000 }),
    look: {
      script: `${bootScript(params.boot_time_command ?? '')}\nprintf '\\0'\n${sh`(${raw(EXEC_IN_SESSION)} /bin/sh -c ${params.test_command}) </dev/null`}`,
      timeoutMs: 60_000,
    },
    isBack({ rc, stdout }) {
      const now = stdout.toString().split('\0')[0]?.trim() ?? '';
      return rc === 0 && now !== '' && now !== before;
    },
  }),

  result(_given, _seen, _changes, outputs): Fields {
    const [asked, last] = outputs ?? [];
    if (asked === undefined) return { changed: true, elapsed: 0, rebooted: true };
    if (asked.rc !== 0)
      return {
        changed: false,
        failed: true,
        rebooted: false,
        elapsed: 0,
        msg: `Reboot command failed. Error was: '${asked.stdout.toString().trim()}, ${asked.stderr.toString().trim()}'`,
      };
    const elapsedMs = (last ?? asked).endedAt.getTime() - asked.endedAt.getTime();
    return { changed: true, rebooted: true, elapsed: Math.floor(elapsedMs / 1000) };
  },
});
