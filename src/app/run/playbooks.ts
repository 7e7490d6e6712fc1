import { run } from '../../engine/run/run.ts';
import type { RunOptions } from '../../engine/options.ts';
import { DEFAULT_GUARDS } from '../../cluster/guard/required-permits.ts';
import type { Inventory } from '../../inventory/inventory.ts';
import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/module.ts';
import { escapeControls } from '../../model/text/controls.ts';
import { nearest } from '../../model/text/nearest.ts';
import { listPlaybook } from '../../ansible/playbook/listing.ts';
import { type Files, filesOf } from '../../ansible/playbook/options.ts';
import { compilePlaybook } from '../../ansible/playbook/playbook.ts';
import { unknownTags } from '../../ansible/playbook/select.ts';
import type { Play, Playbook } from '../../ansible/playbook/types.ts';
import { markUnsafe } from '../../ansible/value/unsafe.ts';
import type { Value } from '../../ansible/value/value.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import { isInFiles, requireExtraVars } from './journal-settings.ts';
import { runWithJournal } from './journaled-run.ts';
import { usesShippedRoles } from '../variables/shipped.ts';
import { reportInventoryWarnings } from '../project/inventory-warnings.ts';
import { addAnswers, addExtraVars } from '../settings/secrets.ts';
import { runOptions } from './run-options.ts';
import { Project } from '../project/project.ts';
import { askPrompts } from './vars-prompt.ts';
import { StepPrompt } from './step-prompt.ts';
import type { RunSettings, Settings } from '../settings/settings.ts';

/** `kplay run`: checks everything that can be checked without a host, then runs or lists it. */
export const runPlaybooks = async (settings: RunSettings, io: Io): Promise<number> => {
  const { journaling, runElsewhere } = settings;
  const start: Start = options => (journaling ? runWithJournal({ ...settings, journaling }, options, startRun) : startRun(options));
  let isCompiled = false;
  settings.secrets.resetNames();
  // Python's output must reach the user's terminal, so the daemon hands the command back.
  const project = new Project(settings, {
    directories: settings.playbooks.map(directoryOf),
    onPython: () => void (isCompiled || io.daemon?.decline()),
  });
  try {
    addExtraVars(settings.secrets, project.extraVars, isInFiles(settings));
    if (journaling) requireExtraVars(journaling, project.extraVars);
    return await checkAndRun(settings, project, io, () => (isCompiled = true), runElsewhere ?? start);
  } finally {
    project.close();
  }
};

type Start = (options: RunOptions) => Promise<number>;

const checkAndRun = async (settings: RunSettings, project: Project, io: Io, onCompiled: () => void, start: Start): Promise<number> => {
  const compiled = settings.playbooks.map(file => {
    const directory = directoryOf(file);
    const options = {
      ...project.compileOptions(directory, settings),
      tags: settings.tags,
      skipTags: settings.skipTags,
      runsNothing: settings.isListing,
    };
    return {
      options,
      ...compilePlaybook(file, { ...options, ...(settings.startAtTask !== undefined && { startAtTask: settings.startAtTask }) }),
    };
  });
  onCompiled();
  reportInventoryWarnings(project.inventory, 'all', settings, io);
  const diagnostics = compiled.flatMap(one => one.diagnostics);
  if (diagnostics.length > 0) io.diagnose(diagnostics);
  const isRunbook = compiled.some(({ playbook, options }) => usesShippedRoles(playbook.plays, options));
  if (isRunbook && (!settings.isListing || settings.syntaxCheck)) {
    const { validateVariables } = await import('../variables/validate.ts');
    validateVariables(
      project,
      compiled.flatMap(({ playbook }) => playbook.plays),
      settings,
      io.emit,
    );
  }
  const errors = diagnostics.filter(({ severity }) => severity === 'error');
  // A wrong vault password is not a syntax error.
  if (errors.length > 0) return errors.every(({ code }) => code === 'E_VAULT') ? EXIT.error : EXIT.doesNotParse;
  const playbooks = compiled.map(({ playbook }) => playbook);
  if (settings.isListing) return listPlaybooks(settings, project, playbooks, io);
  refuseEmptyLimit(settings, project);
  const warnings = [
    ...unknownTags(
      playbooks.flatMap(({ plays }) => plays),
      settings,
    ),
    ...unknownGuardGroups(settings.guards, project.inventory),
  ];
  for (const message of warnings) io.emit({ type: 'warning', message });
  const answers = await askPrompts(
    playbooks.flatMap(({ plays }) => plays),
    {
      given: project.extraVars,
      text: (question, play) => String(project.templar.resolve(question, project.scope(play.keywordVars, play.folder))),
      hash: (secret, { encrypt = '', salt = null, saltSize = null }) =>
        project.templar.resolve(
          '{{ secret | password_hash(encrypt, salt, salt_size) }}',
          project.scope(
            new Map<string, Value>([
              ['secret', markUnsafe(secret)],
              ['encrypt', encrypt],
              ['salt', salt],
              ['salt_size', saltSize],
            ]),
            '',
          ),
        ),
      ask: io.terminal.stdin ? (question, isShown) => io.terminal.ask(question, !isShown) : undefined,
      warn: message => io.emit({ type: 'warning', message }),
    },
  );
  addAnswers(settings.secrets, answers);
  using stepper = settings.step ? new StepPrompt(io) : undefined;
  const asGiven = runOptions(settings, project, playbooks, compiled[0]!.options, io);
  const options = isRunbook ? (await import('../variables/typed-variables.ts')).withTypedVariables(asGiven, project.vault) : asGiven;
  if (settings.flushCache)
    for (const { name } of project.inventory.match('all', project.limit).hosts) options.config.factCache?.remove(name);
  const answered = { ...options, project: { ...options.project, answers }, confirm: stepper?.confirm };
  return await start(settings.oversee?.(answered) ?? answered);
};

const startRun = async (options: RunOptions): Promise<number> => {
  return (await run(options)).exitCode;
};

const directoryOf = (file: string): string => file.replace(/\/[^/]*$/, '') || '/';

/** As in Ansible, a limit that leaves no host at all is an error (exit code 1). */
const refuseEmptyLimit = ({ limit }: Settings, { inventory, limit: parts }: Project): void => {
  if (limit === undefined || parts.length === 0 || inventory.hosts.size === 0 || inventory.match('all', parts).hosts.length > 0) return;
  const warnings = inventory.match('all', parts).warnings.join('; ');
  throw new KplayError('E_INVENTORY', 'Specified inventory, host pattern and/or --limit leaves us with no hosts to target.', {
    ...(warnings !== '' && { detail: warnings }),
    hint: 'list hosts and groups with: kplay inventory --graph',
  });
};

/** An inventory may lack a guarded group on purpose, so this warns only about a likely typo. */
const unknownGuardGroups = (guards: Settings['guards'], { groups }: Inventory): readonly string[] =>
  Object.keys(guards === DEFAULT_GUARDS ? {} : guards).flatMap(group => {
    const meant = groups.has(group) ? undefined : nearest(group, groups.keys());
    return meant === undefined
      ? []
      : [`guards: the inventory has no group "${group}", so its guard has no effect (did you mean "${meant}"?)`];
  });

const listPlaybooks = (settings: RunSettings, project: Project, playbooks: readonly Playbook[], io: Io): number => {
  const { listHosts, listTasks, listTags } = settings;
  if (settings.syntaxCheck) {
    for (const name of settings.playbookNames) io.write(`\nplaybook: ${name}\n`);
    return 0;
  }
  for (const [index, { file, plays }] of playbooks.entries()) {
    const directory = directoryOf(file);
    io.write(
      listPlaybook(settings.playbookNames[index]!, plays, {
        // With --list-tags alone, Ansible also lists tasks that are tagged `never`.
        tags: listTags && !listTasks && settings.tags.length === 0 ? ['never', 'all'] : settings.tags,
        skipTags: settings.skipTags,
        evaluate: (value: Value, play: Play) => project.templar.resolve(value, project.scope(play.keywordVars, directory)),
        listTasks,
        listTags,
        ...(listHosts && { hosts: (play: Play) => project.hostsOf(play, directory) }),
      }),
    );
  }
  return 0;
};

/** `kplay exec`: compiles and runs a playbook of one task. */
export const runTask = async (settings: Settings, hosts: string, task: Fields, io: Io): Promise<number> => {
  const project = new Project(settings);
  addExtraVars(settings.secrets, project.extraVars, isInFiles(settings));
  const directory = settings.playbookDir ?? process.cwd();
  const file = `${directory}/<command line>`;
  const text = JSON.stringify([{ name: 'ad-hoc', hosts, gather_facts: false, tasks: [task] }]);
  const disk = filesOf(settings.vault);
  const files: Files = {
    ...disk,
    exists: path => path === file || disk.exists(path),
    read: path => (path === file ? text : disk.read(path)),
  };
  const options = project.compileOptions(directory, settings, files);
  reportInventoryWarnings(project.inventory, hosts, settings, io);
  const { playbook, diagnostics } = compilePlaybook(file, options);
  if (diagnostics.length > 0) io.diagnose(diagnostics);
  if (diagnostics.some(({ severity }) => severity === 'error')) return EXIT.doesNotParse;
  return startRun(runOptions({ ...settings, adHoc: true }, project, [playbook], options, io));
};

/** `kplay exec --list-hosts`. */
export const listHosts = (settings: Settings, pattern: string, io: Io): number => {
  const { inventory, limit } = new Project(settings);
  reportInventoryWarnings(inventory, pattern, settings, io);
  const { hosts, warnings } = inventory.match(pattern, limit);
  for (const message of [...warnings, ...(hosts.length === 0 ? ['No hosts matched, nothing to do'] : [])])
    io.emit({ type: 'warning', message });
  io.write(`  hosts (${hosts.length}):\n${hosts.map(({ name }) => `    ${name}\n`).join('')}`);
  return 0;
};

/** `kplay facts`. */
export const gatherFacts = (settings: Settings, host: string, io: Io): Promise<number> => {
  const emit: Io['emit'] = event => {
    io.emit(event);
    if (event.type !== 'outcome') return;
    const { result, message } = event.outcome;
    const facts = result['ansible_facts'];
    if (facts !== undefined) io.write(`${escapeControls(JSON.stringify(facts, null, 2))}\n`);
    else throw new KplayError('E_CONNECT', `${host}: ${message ?? 'no facts'}`);
  };
  return runTask(settings, host, { action: 'setup' }, { ...io, emit });
};

/** `kplay render`: uses all variables that are known without connecting to the host. */
export const renderFile = async (settings: Settings, file: string, hostName: string, io: Io): Promise<number> => {
  const project = new Project(settings);
  const host = project.inventory.host(hostName);
  if (!host)
    throw new KplayError('E_INVENTORY', `host ${hostName} is not in the inventory`, {
      hint: 'list hosts and groups with: kplay inventory --graph',
    });
  const directory = directoryOf(file);
  project.templar.addPlugins(directory);
  io.write(project.templar.renderFile(file, project.hostScope(host, directory), [directory]));
  return 0;
};
