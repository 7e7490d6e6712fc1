import { readFileSync } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import type { Fields, Output } from '../../model/module.ts';
import type { ActionPlugin, ThirdPartyContext, ThirdPartyJob, ThirdPartyModule } from '../../model/third-party.ts';
import type { ThirdPartyRegistry } from '../../model/catalog.ts';
import type { AnsibleCore } from './ansible-core.ts';
import { foreignAction } from './action.ts';
import type { Archive } from './archive.ts';
import { splitLines } from '../value/text/methods.ts';
import { type Archives, callStep, missingArchivesStep, missingIn, printedIn, uploadStep } from './call.ts';
import { ansibleVersion, type FoundAction, type FoundModule, type ModuleFinder, pythonNameOf } from './finder.ts';
import { documentedOptions } from './documentation.ts';
import { foreignInfo } from './info.ts';
import { givenInterpreter } from './host-python.ts';
import { changesIn, fieldsIn, type ModuleOutput } from './module-output.ts';
import { commonArchive, moduleArchive } from './packing.ts';
import { scriptKind, scriptStep } from './script.ts';

/** What belongs to all modules of a run: made when the first one needs it. */
class Shared {
  readonly finder: ModuleFinder;
  #common: { readonly archive: Archive; readonly version: string } | undefined;
  constructor(finder: ModuleFinder) {
    this.finder = finder;
  }
  /** Throws E_STATE where the controller has no Ansible. */
  common(module: string): { readonly archive: Archive; readonly version: string } {
    if (this.#common) return this.#common;
    const { ansible } = this.finder;
    if (ansible === undefined)
      throw new KplayError('E_STATE', `${module} is an Ansible module, but Ansible is not installed on the controller`, {
        hint: 'run pip install ansible-core, and check that `ansible` is on PATH',
      });
    return (this.#common = { archive: commonArchive(ansible), version: ansibleVersion(ansible) });
  }
}

/** Modules and action plugins that others wrote, by the names that tasks use. */
export class ForeignModules {
  readonly #shared: Shared;
  readonly #core: AnsibleCore;
  readonly #byFile = new Map<string, Foreign>();
  readonly #byName = new Map<string, Foreign | undefined>();
  readonly #redirects = new Map<string, string | undefined>();
  readonly places: ThirdPartyRegistry;
  constructor(finder: ModuleFinder, core: AnsibleCore) {
    this.#shared = new Shared(finder);
    this.#core = core;
    const changed = (): void => {
      this.#byName.clear();
      this.#redirects.clear();
    };
    this.places = {
      asAction: name => (finder.ansible === undefined ? undefined : this.#action({ name, action: '' })),
      module: name => this.get(name),
      optionsOf: name => {
        const found = finder.foreign(name);
        return found && documentedOptions(found, finder);
      },
      addProject: directory => (finder.addProject(directory), changed()),
      addLibrary: (directory, place) => (finder.addLibrary(directory, place), changed()),
      addActions: (directory, place) => (finder.addActions(directory, place), changed()),
      searchCollection: name => (finder.searchCollection(name), changed()),
      actionGroup: name => finder.actionGroup(name),
      currentName: name => finder.currentName(name),
      hasModule: name => (finder.ansible === undefined ? undefined : finder.hasModule(name)),
    };
  }
  /** The project's own module, which hides one of kplay's. */
  own(name: string): Foreign | undefined {
    return this.#defined(this.#shared.finder.own(name));
  }
  redirected(name: string): string | undefined {
    if (!this.#redirects.has(name)) this.#redirects.set(name, this.#shared.finder.redirected(name));
    return this.#redirects.get(name);
  }
  get(name: string): Foreign | undefined {
    if (!this.#byName.has(name)) this.#byName.set(name, this.#defined(this.#shared.finder.foreign(name)));
    return this.#byName.get(name);
  }
  #defined(found: FoundModule | FoundAction | undefined): Foreign | undefined {
    if (!found) return undefined;
    const file = 'action' in found ? found.action : found.file;
    let module = this.#byFile.get(file);
    if (!module) this.#byFile.set(file, (module = 'action' in found ? this.#action(found) : foreignModule(found, this.#shared)));
    return module;
  }
  #action(found: FoundAction): ActionPlugin {
    const { finder } = this.#shared;
    return foreignAction(
      found,
      this.#core,
      () => finder.searched,
      (name, file) => {
        const module = this.#defined({ name, file, pythonName: pythonNameOf(name) });
        if (module?.kind !== 'third-party') throw new KplayError('E_STATE', `${name} is not a module`);
        return module;
      },
    );
  }
}
type Foreign = ThirdPartyModule | ActionPlugin;

/** How a module is run on a host that has what it needs. */
interface Program extends ThirdPartyJob {
  readonly needs?: Archives;
}

const foreignModule = (found: FoundModule, shared: Shared): ThirdPartyModule => {
  const info = foreignInfo(found.name);
  const { name } = info;
  const source = readFileSync(found.file);
  const kind = scriptKind(source);
  let archive: Archive | undefined;
  const program = (args: string, context: ThirdPartyContext): Program => {
    const concluding =
      (printed: (output: Output) => ModuleOutput): Program['conclude'] =>
      output =>
        told(name, printed(output), context);
    if (kind !== 'python') {
      const step = scriptStep(
        { name, source, kind },
        merged(args, { _ansible_module_name: name, ...settings('2.18.0', context) }),
        context,
      );
      return { step, conclude: concluding(printedBy) };
    }
    const common = shared.common(found.name);
    archive ??= moduleArchive(found, source.toString(), shared.finder, common.archive.name);
    const needs = { common: common.archive, module: archive };
    const given = merged(args, { _ansible_module_name: name });
    const { variable, environment } = context;
    const step = callStep(needs, {
      task: `{"module": ${JSON.stringify(found.pythonName)}, "arguments": ${given}}`,
      settings: JSON.stringify(settings(common.version, context)),
      interpreter: givenInterpreter(variable, 'python'),
      environment,
    });
    return { step, needs, conclude: concluding(output => printedIn(output, found.name)) };
  };
  return {
    kind: 'third-party',
    ...info,
    async run(args, context) {
      const { step, needs, conclude } = program(args, context);
      const output = await context.send(step);
      return conclude((await supply(needs, output, context)) ? await context.send(step) : output);
    },
    async job(args, context) {
      const { step, needs, conclude } = program(args, context);
      if (needs) await supply(needs, await context.send(missingArchivesStep(needs)), context);
      return { step, conclude };
    },
  };
};

/** Sends the archives that the host says it has not got; false if there are none. */
const supply = async (needs: Archives | undefined, said: Output, { send }: ThirdPartyContext): Promise<boolean> => {
  const missing = needs ? missingIn(said) : [];
  for (const archive of Object.values(needs ?? {})) if (missing.includes(archive.name)) await send(uploadStep(archive));
  return missing.length > 0;
};
const told = (
  name: string,
  printed: ModuleOutput,
  { isAsync = false }: ThirdPartyContext,
): Awaited<ReturnType<ThirdPartyModule['run']>> => {
  const { stderr } = printed;
  const result = { ...fieldsIn(printed, name), ...(isAsync && stderr !== '' && { stderr, stderr_lines: splitLines(stderr) }) };
  return { changes: changesIn(name, result), result };
};

const printedBy = ({ rc, stdout, stderr }: Output): ModuleOutput => ({ rc, stdout: stdout.toString(), stderr: stderr.toString() });

/** What Ansible adds to all modules' arguments. Those that its version does not know are left out on the host. */
const settings = (version: string, { check, diff }: ThirdPartyContext): Fields => ({
  _ansible_check_mode: check,
  _ansible_diff: diff,
  _ansible_no_log: false,
  _ansible_debug: false,
  _ansible_verbosity: 0,
  _ansible_version: version,
  _ansible_syslog_facility: 'LOG_USER',
  _ansible_selinux_special_fs: ['fuse', 'nfs', 'vboxsf', 'ramfs', '9p', 'vfat'],
  _ansible_string_conversion_action: 'warn',
  _ansible_shell_executable: '/bin/sh',
  _ansible_keep_remote_files: false,
  _ansible_remote_tmp: '~/.ansible/tmp',
  _ansible_socket: null,
  _ansible_target_log_info: null,
});
/** Two JSON objects in one. The first stays as it is written: 1.0 is not 1 in Python. */
const merged = (one: string, other: Fields): string => {
  const more = JSON.stringify(other);
  return one === '{}' ? more : `${one.slice(0, -1)}, ${more.slice(1)}`;
};
