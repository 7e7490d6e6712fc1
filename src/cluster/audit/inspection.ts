import { parse } from 'yaml';
import { type Fields, isFields, mergedFields, type Plain } from '../../model/json.ts';

export const COMPONENTS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubelet', 'kube-proxy'] as const;
export type ComponentName = (typeof COMPONENTS)[number];

export interface InspectedFile {
  /** What it is to the component: `manifest`, `kubeconfig`, `pki` and so on. */
  readonly kind: string;
  readonly path: string;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
}

/** A running component. */
export interface Component {
  readonly uid: number;
  /** All values of each flag, in order. A flag without a value has `true`. */
  readonly flags: ReadonlyMap<string, readonly string[]>;
  /** Configuration files, by the flag that names them. Drop-ins are merged. Absent if the file is missing or is not a YAML mapping. */
  readonly configs: ReadonlyMap<string, Fields>;
  readonly files: readonly InspectedFile[];
}

/** Parses the output of playbooks/roles/audit/files/inspect.sh. */
export const parseInspection = (output: string): ReadonlyMap<ComponentName, Component> => {
  const lines = output.split('\n').map(line => line.split(' '));
  return new Map(
    COMPONENTS.flatMap((name): [ComponentName, Component][] => {
      const facts = (type: string): readonly string[][] =>
        lines.filter(words => words[0] === type && words[1] === name).map(words => words.slice(2));
      const [[uid, commandLine = ''] = []] = facts('process');
      if (uid === undefined) return [];
      const contents = facts('content').map(([kind = '', text = '']) => [kind, decoded(text)] as const);
      const configs = configsOf(contents);
      const given = flagsOf(decoded(commandLine).split('\0').slice(1));
      const flags = name === 'etcd' ? etcdFlags(given, new Map(contents).get('environment') ?? '', configs.get('config-file')) : given;
      return [[name, { uid: Number(uid), flags, configs, files: facts('file').map(fileOf) }]];
    }),
  );
};

const decoded = (base64: string): string => Buffer.from(base64, 'base64').toString();

const fileOf = ([kind = '', mode = '', uid, gid, ...path]: readonly string[]): InspectedFile => ({
  kind,
  path: path.join(' '),
  mode: Number.parseInt(mode, 8),
  uid: Number(uid),
  gid: Number(gid),
});

const flagsOf = (args: readonly string[]): Component['flags'] => {
  const flags = new Map<string, readonly string[]>();
  for (const [index, argument] of args.entries()) {
    const [, name, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(argument) ?? [];
    // The components take no positional arguments.
    const next = args[index + 1] ?? '';
    if (name !== undefined) flags.set(name, [...(flags.get(name) ?? []), value ?? (next === '' || next.startsWith('-') ? 'true' : next)]);
  }
  return flags;
};

const configsOf = (contents: readonly (readonly [kind: string, text: string])[]): Component['configs'] => {
  const configs = new Map<string, Fields>();
  for (const [kind, text] of contents) {
    const config = yamlOf(text);
    if (isFields(config)) configs.set(kind, mergedFields(configs.get(kind) ?? {}, config));
  }
  return configs;
};

const yamlOf = (text: string): Plain => {
  try {
    return parse(text, { version: '1.1', logLevel: 'error' }) as Plain;
  } catch {
    // The controls that need the file fail, and name it.
    return null;
  }
};

/** etcd also takes each flag as ETCD_NAME, and ignores both if it has a configuration file. */
const etcdFlags = (flags: Component['flags'], environment: string, config: Fields | undefined): Component['flags'] => {
  if (flags.has('config-file')) {
    const section = (key: string, prefix: string): [string, string[]][] => {
      const settings = config?.[key];
      return isFields(settings) ? Object.entries(settings).map(([name, value]) => [prefix + name, [String(value ?? '')]]) : [];
    };
    return new Map([...section('client-transport-security', ''), ...section('peer-transport-security', 'peer-')]);
  }
  const variables = [...environment.matchAll(/^ETCD_(\w+)=(.*)$/gm)].map(([, name = '', value = '']): [string, string[]] => [
    name.toLowerCase().replaceAll('_', '-'),
    [value],
  ]);
  return new Map([...variables, ...flags]);
};
