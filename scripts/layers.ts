interface Room {
  readonly holds: string;
  /** What its files may import besides each other. */
  readonly imports: readonly string[];
}

/** The folders of src. Imports lead one way, which test/architecture.test.ts sees to; docs/contributing/architecture.md is drawn from this. */
export const ROOMS: Readonly<Record<string, Room>> = {
  model: { holds: 'what all others agree on: modules, probes, events, errors', imports: [] },
  http: { holds: 'an HTTP client over any stream', imports: ['model'] },
  value: { holds: "Python's values and operators, taint", imports: ['model'] },
  vault: { holds: 'Ansible Vault', imports: ['model'] },
  shell: { holds: 'shell text, safely quoted; the protocol with a remote shell', imports: ['model'] },
  yaml: { holds: 'YAML with places, as Ansible reads it', imports: ['model', 'value', 'vault'] },
  python: {
    holds: 'what others wrote for Ansible: plugins, run here, and modules, run on hosts',
    imports: ['model', 'value', 'vault', 'yaml', 'shell'],
  },
  template: { holds: 'Jinja2: templates, filters, tests, lookups', imports: ['model', 'value', 'vault', 'python', 'cluster'] },
  inventory: { holds: 'inventories, host patterns', imports: ['model', 'value', 'vault', 'yaml'] },
  vars: { holds: 'variables by precedence', imports: ['model', 'value', 'vault', 'yaml', 'inventory'] },
  playbook: { holds: 'playbooks and roles, compiled and checked', imports: ['model', 'value', 'vault', 'yaml', 'vars'] },
  probes: { holds: 'read-only questions to a host', imports: ['model', 'shell'] },
  kubernetes: { holds: "a client of Kubernetes' API", imports: ['model', 'value', 'yaml', 'shell', 'probes', 'http'] },
  etcd: { holds: "a client of etcd's API", imports: ['model', 'probes', 'http'] },
  cluster: {
    holds: "the runbooks' decisions: variables, artifacts, preflight checks",
    imports: ['model', 'shell', 'probes', 'http'],
  },
  tasks: {
    holds: 'modules: copy, apt, docker_run …',
    imports: ['model', 'value', 'vault', 'shell', 'probes', 'kubernetes', 'etcd', 'cluster'],
  },
  transport: { holds: 'connections: ssh, local, kept ones', imports: ['model', 'shell'] },
  guard: { holds: 'who may be taken down now', imports: ['model', 'etcd'] },
  engine: {
    holds: 'runs plays over hosts',
    imports: ['model', 'value', 'vault', 'template', 'inventory', 'vars', 'playbook', 'shell', 'guard', 'http'],
  },
  plan: {
    holds: 'what a run would do, and runs that are held to it',
    imports: ['model', 'value', 'vars', 'playbook', 'probes', 'engine'],
  },
  shards: {
    holds: 'one run in many pods, each with a part of the hosts',
    imports: ['model', 'vault', 'playbook', 'kubernetes', 'engine'],
  },
  operate: { holds: 'keeps clusters as objects of Kubernetes declare them', imports: ['model', 'kubernetes'] },
  logs: { holds: 'log lines, from the store or from hosts', imports: ['model', 'shell', 'http', 'kubernetes'] },
  galaxy: { holds: 'roles and collections, fetched and installed', imports: ['model', 'value', 'yaml', 'template'] },
  report: { holds: 'events as text, JSON, a web page', imports: ['model'] },
  lab: { holds: 'throwaway hosts on this machine', imports: ['model', 'shell', 'cluster'] },
  cli: {
    holds: 'the command line; puts all others together',
    imports: [
      'model',
      'value',
      'vault',
      'yaml',
      'python',
      'template',
      'inventory',
      'vars',
      'playbook',
      'tasks',
      'transport',
      'engine',
      'plan',
      'shards',
      'guard',
      'galaxy',
      'report',
      'lab',
      'shell',
      'kubernetes',
      'operate',
      'logs',
      'cluster',
    ],
  },
};

/** Every room, and arrows to those that it imports, as https://mermaid.js.org draws them. An arrow that others lead around is left out. */
export const roomsDrawing = (): string => {
  const boxes = Object.entries(ROOMS).map(([name, { holds }]) => `  ${name}["<b>${name}</b><br>${holds}"]`);
  const arrows = Object.entries(ROOMS).flatMap(([name, { imports }]) =>
    imports.filter(to => !imports.some(between => leadsTo(between, to))).map(to => `  ${name} --> ${to}`),
  );
  return ['```mermaid', 'flowchart TD', ...boxes, ...arrows, '```'].join('\n');
};
const leadsTo = (from: string, to: string): boolean => (ROOMS[from]?.imports ?? []).some(next => next === to || leadsTo(next, to));

/** The page with a new drawing in the place of the old one. */
export const withDrawing = (page: string): string => page.replace(/```mermaid\n[^]*?\n```/, roomsDrawing);
