/** Flags by name, without the leading dashes. `null` removes a flag. */
export type FlagOverrides = readonly (readonly [name: string, value: string | null])[];

const nameOf = (argument: string): string => argument.split('=', 1)[0] ?? '';

/**
 * A component's command line with `kube_flags` applied. A new or changed flag is appended. A flag that already has the desired value keeps
 * its position, because any change to the command line restarts the component.
 */
export const withFlags = (argv: readonly string[], overrides: FlagOverrides): readonly string[] => {
  const added = overrides.flatMap(([name, value]) => (value === null ? [] : [`--${name}=${value}`])).filter(flag => !argv.includes(flag));
  const removed = overrides.flatMap(([name, value]) => (value === null ? [`--${name}`] : []));
  const dropped = new Set([...added, ...removed].map(nameOf));
  return [...argv.filter(argument => !dropped.has(nameOf(argument))), ...added];
};
