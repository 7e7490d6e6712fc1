/** The limit, also for ssh's `yes` and `0`, which mean for ever. */
const MAX_PERSIST_MS = 3_600_000;
const UNITS_MS: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000, w: 604_800_000 };

/** How long ControlMaster and ControlPersist of ssh_config(5) keep a connection after its last use; 0 if they do not ask for it. */
export const controlPersistMs = ({
  controlmaster = 'no',
  controlpersist = 'no',
}: Readonly<Record<string, string | undefined>> = {}): number => {
  if (!/^(auto|yes|true)$/i.test(controlmaster) || /^(no|false)$/i.test(controlpersist)) return 0;
  if (/^(yes|true|0)$/i.test(controlpersist)) return MAX_PERSIST_MS;
  return Math.min(parseDurationMs(controlpersist) ?? 0, MAX_PERSIST_MS);
};

/** The time formats of sshd_config(5): `60`, `60s`, `1h30m`. */
export const parseDurationMs = (text: string): number | undefined => {
  if (!/^(\d+(\.\d+)?[smhdw]?)+$/i.test(text)) return undefined;
  const parts = [...text.toLowerCase().matchAll(/([\d.]+)([smhdw]?)/g)];
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * (UNITS_MS[unit || 's'] ?? 0), 0);
};
