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
  /** An idempotence run: any change fails the scenario. */
  readonly isRepeat?: boolean;
  /** It is run even after a failure. */
  readonly isCleanup?: boolean;
  readonly skipTags: readonly string[];
}

/** A test scenario, from either a scenario.yaml or a molecule.yml. Paths are absolute. */
export interface Scenario {
  readonly name: string;
  readonly directory: string;
  /** The role or project that it belongs to. */
  readonly project: string;
  readonly hosts: readonly ScenarioHost[];
  readonly groupVars: ReadonlyMap<string, Dict>;
  /** The child groups of each group. */
  readonly children: ReadonlyMap<string, readonly string[]>;
  /** The `group_vars` and `host_vars` directories of its inventory, by those names. */
  readonly varsDirectories: ReadonlyMap<string, string>;
  readonly extraVars: Dict;
  readonly steps: readonly ScenarioStep[];
  readonly rolesPath: readonly string[];
  /** For lookups and programs on the controller. */
  readonly env: Readonly<Record<string, string>>;
  /** Warnings about unsupported settings in its file. */
  readonly warnings: readonly string[];
}

/** The name and location of a scenario. */
export type ScenarioLocation = Pick<Scenario, 'name' | 'directory' | 'project'>;

export const VARS_DIRECTORIES = ['group_vars', 'host_vars'] as const;

/** One host, to which the role is applied twice. */
export const defaultScenario = (place: ScenarioLocation): Scenario => ({
  ...place,
  hosts: [defaultHost('h1')],
  groupVars: new Map(),
  children: new Map(),
  varsDirectories: new Map(),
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
