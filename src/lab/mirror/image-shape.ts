import type { Jars } from '../images/maven.ts';
import type { Program } from './programs.ts';

/** An image's bottom layer. Without packages it has no executable at all. */
export interface Base {
  /** Debian's packages, unpacked with their dependencies. */
  readonly packages?: readonly string[];
  /** `trixie` by default. */
  readonly suite?: string;
  /** The only executables of those packages that are kept. `busybox` brings its applets. */
  readonly tools?: readonly string[];
  /** Upstream's base is a whole distribution, so all executables and data files are kept. */
  readonly isWhole?: boolean;
  /** New paths of tools, by their path in the package. */
  readonly moves?: Readonly<Record<string, string>>;
  /** Targets of symbolic links, by path. */
  readonly links?: Readonly<Record<string, string>>;
  /** Without users there is no /etc/passwd, as in an image `FROM scratch`. */
  readonly users?: readonly { readonly name: string; readonly id: number; readonly home: string }[];
}

/** The shape of an upstream image, as its Dockerfile has it. */
export interface ImageRecipe {
  readonly base: Base;
  /** By path. */
  readonly programs?: Readonly<Record<string, Program>>;
  readonly jars?: Jars;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly directories?: readonly string[];
  /** The program that has the file capability to bind ports below 1024. */
  readonly bindsLowPorts?: string;
  /** The program that has the set-user-ID bit. */
  readonly setuid?: string;
  /** Fields of the OCI image configuration. */
  readonly config: {
    readonly Entrypoint?: readonly string[];
    readonly Cmd?: readonly string[];
    readonly User?: string;
    readonly WorkingDir?: string;
    readonly StopSignal?: string;
  };
}

export const ROOT = { name: 'root', id: 0, home: '/root' };
export const DISTROLESS: Base = { users: [ROOT, { name: 'nonroot', id: 65532, home: '/home/nonroot' }] };

export const alpineWith = (packages: readonly string[], tools: readonly string[]): Base => ({
  users: [ROOT],
  packages: ['busybox-static', ...packages],
  tools: ['busybox', ...tools],
});
