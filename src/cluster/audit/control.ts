import { isFields, type Plain } from '../../model/json.ts';
import type { Component, ComponentName, InspectedFile } from './inspection.ts';

/** The parts that controls are built from. */

export interface Verdict {
  readonly status: 'pass' | 'fail' | 'not-applicable';
  readonly evidence: string;
}
export const verdict = (passes: boolean, evidence: string): Verdict => ({ status: passes ? 'pass' : 'fail', evidence });
export const notApplicable = (evidence: string): Verdict => ({ status: 'not-applicable', evidence });

/** What makes a control pass: a flag (null removes it), a field of the component's configuration file, or an instruction. */
export type Fix = { readonly flag: string; readonly value: string | null } | { readonly field: string; readonly value: Plain } | string;

export const ETCD_TLS = 'etcd_tls=true, by the steps in docs/guides/migrate-to-upstream-images.md';

export interface Check {
  readonly test: (component: Component) => Verdict;
  readonly fix: Fix;
}
export interface Control extends Check {
  /** Its number in the CIS Kubernetes Benchmark 1.12. */
  readonly id: string;
  readonly title: string;
  readonly component: ComponentName;
  /** Whether `kube_hardening` fixes it. */
  readonly isHardening: boolean;
}

export type ControlRow = readonly [id: string, title: string, check: Check, isHardening?: 'hardening'];
export const controlsOf = (component: ComponentName, rows: readonly ControlRow[]): readonly Control[] =>
  rows.map(([id, title, check, isHardening]) => ({ id, title, component, ...check, isHardening: isHardening !== undefined }));

/** The last value counts. An empty one is as good as none. */
export const flagOf = ({ flags }: Component, name: string): string | undefined => flags.get(name)?.at(-1) || undefined;
/** The values of a list flag add up. */
export const listOf = ({ flags }: Component, name: string): readonly string[] =>
  (flags.get(name) ?? []).flatMap(value => value.split(',')).filter(Boolean);
export const shownFlag = ({ flags }: Component, name: string): string =>
  flags
    .get(name)
    ?.map(value => `--${name}=${value}`)
    .join(' ') ?? `--${name} is not set`;
/** Go's strconv.ParseBool. */
export const isTrue = (value: string): boolean => /^(?:1|t|true)$/i.test(value);

export const at = (value: Plain | undefined, path: string): Plain | undefined =>
  path.split('.').reduce((inner, key) => (isFields(inner) ? inner[key] : undefined), value) ?? undefined;
export const itemsOf = (value: Plain | undefined): readonly Plain[] => (Array.isArray(value) ? value : []);

export const flag = (name: string, passes: (value: string | undefined) => boolean, value: string | null): Check => ({
  test: component => verdict(passes(flagOf(component, name)), shownFlag(component, name)),
  fix: { flag: name, value },
});
export const booleanFlag = (name: string, wanted: boolean, byDefault: boolean): Check =>
  flag(name, value => (value === undefined ? byDefault : isTrue(value)) === wanted, String(wanted));
export const flagAtLeast = (name: string, least: number): Check => flag(name, value => Number(value) >= least, String(least));
export const listFlag = (name: string, passes: (values: readonly string[]) => boolean, value: string | null): Check => ({
  test: component => verdict(passes(listOf(component, name)), shownFlag(component, name)),
  fix: { flag: name, value },
});
/** Flags that name files, for which there is no general value. */
export const flagsSet = (...names: readonly string[]): Check => ({
  test: component =>
    verdict(
      names.every(name => flagOf(component, name) !== undefined),
      names.map(name => shownFlag(component, name)).join(', '),
    ),
  fix: `set ${names.join(' and ')} in kube_flags, or stop overriding ${names.length > 1 ? 'them' : 'it'} there`,
});

export const isLoopback = (address: string): boolean => /^(?:127\.|localhost\b|\[?::1(?:\]|$))/.test(address);
/** Forward secrecy and authenticated encryption, or TLS 1.3. None means Go's defaults, which include CBC. */
export const areStrongCiphers = (suites: readonly string[]): boolean =>
  suites.length > 0 && suites.every(suite => /^TLS_(?:ECDHE_(?:ECDSA|RSA)_WITH_)?(?:AES_\d+_GCM|CHACHA20_POLY1305)/.test(suite));

const octal = (mode: number): string => mode.toString(8).padStart(3, '0');
const SHOWN_FILES = 3;

const files =
  (
    select: (file: InspectedFile) => boolean,
    passes: (file: InspectedFile, component: Component) => boolean,
    describe: (file: InspectedFile) => string,
  ): Check['test'] =>
  component => {
    const selected = component.files.filter(select).toSorted((a, b) => (a.path < b.path ? -1 : 1));
    if (selected.length === 0) return notApplicable('no such file');
    const wrong = selected.filter(file => !passes(file, component));
    if (wrong.length > 0) return verdict(false, wrong.map(describe).join(', '));
    return verdict(true, selected.length > SHOWN_FILES ? `all ${selected.length} files` : selected.map(describe).join(', '));
  };

export const modeAtMost = (kind: string, most: number, suffix = ''): Check => ({
  test: files(
    file => file.kind === kind && file.path.endsWith(suffix),
    ({ mode }) => (mode & 0o777 & ~most) === 0,
    ({ path, mode }) => `${path} has mode ${octal(mode)}`,
  ),
  fix: `on the host, chmod ${octal(most)} these files`,
});
const ownerOf = ({ path, uid, gid }: InspectedFile): string => `${path} belongs to ${uid}:${gid}`;
export const ownedByRoot = (kind: string): Check => ({
  test: files(
    file => file.kind === kind,
    ({ uid, gid }) => uid === 0 && gid === 0,
    ownerOf,
  ),
  fix: 'on the host, chown root:root these files',
});
export const ownedByProcess = (kind: string): Check => ({
  test: files(
    file => file.kind === kind,
    (file, { uid }) => file.uid === uid,
    ownerOf,
  ),
  fix: 'on the host, chown it to the user that runs the process',
});
