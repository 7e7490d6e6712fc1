import { randomBytes } from 'node:crypto';
import type { CompileOptions } from '../../ansible/playbook/options.ts';
import type { Playbook } from '../../ansible/playbook/types.ts';
import type { AnsibleConfig, RunMode, RunOptions } from '../../engine/options.ts';
import { realClock } from '../clock.ts';
import { connectionDefaults, connectorOf } from '../connections/connector.ts';
import type { Io } from '../io.ts';
import type { Project } from '../project/project.ts';
import type { Settings } from '../settings/settings.ts';
import { openFactCache } from '../project/fact-cache.ts';
import { originOf } from './origin.ts';

type EngineSettings = Settings & Pick<RunMode, 'asksGuards' | 'adHoc'>;

/** Translates a command's settings into the engine's options. */
export const runOptions = (
  settings: EngineSettings,
  project: Project,
  playbooks: readonly Playbook[],
  compile: CompileOptions,
  { emit, resultsUnread, signal, terminal, daemon, version }: Io,
): RunOptions => ({
  run: randomBytes(6).toString('hex'),
  version,
  origin: originOf(settings, project.extraVars.keys()),
  project: {
    playbooks,
    inventory: project.inventory,
    sources: settings.inventory,
    refreshInventory: () => project.refreshInventory(),
    extraVars: project.extraVars,
    varsPlugins: project.varsPlugins,
    playbookPython: () => project.ansible.found?.python,
    compile,
    files: compile.files,
    catalog: project.catalog,
    templar: project.templar,
  },
  selection: {
    tags: settings.tags,
    skipTags: settings.skipTags,
    startAtTask: settings.startAtTask,
    limit: project.limit,
    limitText: settings.limit,
  },
  mode: modeOf(settings),
  connection: connectionDefaults(settings),
  config: { ...configOf(settings), ...openFactCache(settings, emit) },
  guards: { byGroup: new Map(Object.entries(settings.guards)), overrides: new Set(settings.overrides) },
  connector: connectorOf(settings, { emit, terminal, ...(daemon && { daemon }) }),
  secrets: settings.secrets,
  emit,
  resultsUnread,
  ask: terminal.stdin ? (question, isShown, options) => terminal.ask(question, !isShown, options) : undefined,
  clock: realClock,
  signal,
});

const modeOf = ({ check, diff, asksGuards, adHoc = false, verbosity, profile, strict, forks, window }: EngineSettings): RunMode => ({
  check,
  diff,
  asksGuards,
  adHoc,
  verbosity,
  profile,
  strict,
  forks,
  window,
});

const configOf = (settings: Settings): AnsibleConfig => ({
  varsRoot: settings.varsRoot === 'playbook_dir' ? 'bottom' : settings.varsRoot,
  hashBehaviour: settings.hashBehaviour,
  gathering: settings.gathering,
  injectFacts: settings.injectFacts,
  forceHandlers: settings.forceHandlers,
  anyErrorsFatal: settings.anyErrorsFatal,
  noLog: settings.noLog,
  taskTimeoutSeconds: settings.taskTimeoutSeconds,
  errorOnUndefinedVars: settings.errorOnUndefinedVars,
  errorOnMissingHandler: settings.errorOnMissingHandler,
});
