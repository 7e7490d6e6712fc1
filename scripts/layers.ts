interface Layer {
  readonly summary: string;
  /** Its top-level directories in src, if not just the one of its name. */
  readonly directories?: readonly string[];
  /** The directories of src that it may import, beside its own. */
  readonly imports: readonly string[];
}

const PROTOCOLS = ['hosts/shell', 'hosts/probes', 'hosts/http'];

/** The layers of src, lowest first. test/architecture.test.ts enforces this table, and the architecture page is drawn from it. */
export const LAYERS: Readonly<Record<string, Layer>> = {
  model: { summary: 'shared types: modules, probes, events, errors', imports: [] },
  hosts: { summary: 'what runs on hosts: shell scripts, probes, SSH, HTTP', imports: ['model'] },
  ansible: {
    summary: 'the Ansible language: YAML, Jinja, variables, playbooks, inventories',
    directories: ['ansible', 'inventory'],
    imports: ['model', 'hosts/shell'],
  },
  cluster: {
    summary: 'decisions about the cluster: preflight, health, versions, guards; clients of etcd and Kubernetes',
    imports: ['model', ...PROTOCOLS, 'ansible/value', 'ansible/yaml', 'ansible/template'],
  },
  tasks: {
    summary: 'modules: copy, apt, k8s, docker_run …',
    imports: ['model', ...PROTOCOLS, 'ansible/value', 'ansible/vault', 'cluster'],
  },
  engine: {
    summary: 'runs plays on hosts; journals and plans',
    imports: ['model', ...PROTOCOLS, 'ansible', 'inventory', 'cluster/guard'],
  },
  lab: { summary: 'disposable hosts and a mirror, for tests and demos', imports: ['model', 'hosts/shell', 'cluster'] },
  app: {
    summary: 'the application: settings, runs, reports, operator, shards, connection daemon',
    imports: ['model', 'hosts', 'ansible', 'inventory', 'cluster', 'tasks', 'engine', 'lab'],
  },
  cli: {
    summary: 'parses the command line and prints',
    imports: ['model', 'hosts/shell', 'ansible', 'inventory', 'cluster', 'tasks', 'engine', 'lab', 'app'],
  },
};

export const directoriesOf = (layer: string): readonly string[] => LAYERS[layer]?.directories ?? [layer];

/** The layer of a path below src. */
export const layerOf = (path: string): string | undefined =>
  Object.keys(LAYERS).find(layer => directoriesOf(layer).includes(path.split('/')[0] ?? ''));

export const importedLayers = (layer: string): readonly string[] => [
  ...new Set(LAYERS[layer]?.imports.flatMap(directory => layerOf(directory) ?? [])),
];

const reaches = (from: string, to: string): boolean => importedLayers(from).some(next => next === to || reaches(next, to));

/** For https://mermaid.js.org. An arrow that other arrows imply is left out. */
const drawing = (): string => {
  const boxes = Object.entries(LAYERS).map(([name, { summary }]) => `  ${name}["<b>${directoriesOf(name).join(', ')}</b><br>${summary}"]`);
  const arrows = Object.keys(LAYERS).flatMap(name => {
    const imported = importedLayers(name);
    return imported.filter(to => !imported.some(via => via !== to && reaches(via, to))).map(to => `  ${name} --> ${to}`);
  });
  return ['```mermaid', 'flowchart TD', ...boxes, ...arrows, '```'].join('\n');
};

/** The page with its drawing brought up to date. */
export const withDrawing = (page: string): string => page.replace(/```mermaid\n[^]*?\n```/, drawing);
