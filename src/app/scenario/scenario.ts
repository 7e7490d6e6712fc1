import type { Dict } from '../../ansible/value/value.ts';

export const SYSTEMS = ['usual', 'docker', 'bare'] as const;

export interface ScenarioHost {
  readonly name: string;
  readonly system: (typeof SYSTEMS)[number];
  readonly groups: readonly string[];
  readonly vars: Dict;
}

/** One run of a playbook. */
export interface ScenarioStep {
  readonly name: string;
  /** Absent: the scenario's role is applied to all hosts. */
  readonly playbook?: string;
  readonly check?: boolean;
  /** A task that changes something fails the scenario. */
  readonly isRepeat?: boolean;
  /** It is run even after a failure. */
  readonly isCleanup?: boolean;
  readonly skipTags: readonly string[];
}

/** What `kplay test` runs, whichever kind of file has said it. Paths are absolute. */
export interface Scenario {
  readonly name: string;
  readonly folder: string;
  /** The role or project that it belongs to. */
  readonly project: string;
  readonly hosts: readonly ScenarioHost[];
  readonly groupVars: ReadonlyMap<string, Dict>;
  /** Groups in groups. */
  readonly children: ReadonlyMap<string, readonly string[]>;
  /** Folders that count as `group_vars` and `host_vars` of its inventory, by these names. */
  readonly varsFolders: ReadonlyMap<string, string>;
  readonly extraVars: Dict;
  readonly steps: readonly ScenarioStep[];
  readonly rolesPath: readonly string[];
  /** For lookups and programs on the controller. */
  readonly env: Readonly<Record<string, string>>;
  /** What its file asks for and does not get. */
  readonly warnings: readonly string[];
}

/** Where a scenario lies. */
export type ScenarioLocation = Pick<Scenario, 'name' | 'folder' | 'project'>;

export const VARS_FOLDERS = ['group_vars', 'host_vars'] as const;

/** One host, and the role on it twice. */
export const defaultScenario = (place: ScenarioLocation): Scenario => ({
  ...place,
  hosts: [defaultHost('h1')],
  groupVars: new Map(),
  children: new Map(),
  varsFolders: new Map(),
  extraVars: new Map(),
  steps: twoRuns(undefined),
  rolesPath: [],
  env: {},
  warnings: [],
});

export const defaultHost = (name: string): ScenarioHost => ({ name, system: 'usual', groups: [], vars: new Map() });

export const twoRuns = (playbook: string | undefined): readonly ScenarioStep[] => [
  { name: 'first run', skipTags: [], ...(playbook !== undefined && { playbook }) },
  { name: 'second run', skipTags: ['first-run-only'], isRepeat: true, ...(playbook !== undefined && { playbook }) },
];
