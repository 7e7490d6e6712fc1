import type { AnyModule, ModuleDefinition } from '../../model/catalog.ts';
import type { Journal } from '../journal/journal.ts';
import type { Arguments } from '../evaluate/arguments.ts';

/*
 * What an edit writes depends on what it finds, so applying it twice may differ from applying it once: `replace` with `a` -> `aa`, or two
 * edits of which the second undoes the first. The journal records a digest of the content that each edit was about to write. A resumed run
 * repeats an edit without confirmation only if it would write the same content.
 */

/** Arguments that do not affect the content. */
const NOT_OF_CONTENT = /^(?:backup|validate|create|mode|owner|group|attributes|unsafe_writes|se(?:user|role|type|level))$/;

export const isEdit = (module: ModuleDefinition): module is AnyModule => module.kind === 'module' && module.predict !== undefined;

export const editDigest = (journal: Journal, { name }: AnyModule, args: Arguments): string =>
  journal.keyedDigest([name, Object.entries(args).filter(([argument]) => !NOT_OF_CONTENT.test(argument))]);

export const contentAfter = (plan: object): Buffer | undefined => ('after' in plan && Buffer.isBuffer(plan.after) ? plan.after : undefined);

/** Wraps a module so that each edit is written to the journal before it is sent. */
export const withJournaledEdits = <Module extends ModuleDefinition>(
  module: Module,
  args: Arguments,
  host: string,
  journal: Journal | undefined,
): Module => {
  if (!journal || !isEdit(module)) return module;
  const act: AnyModule['act'] = (...given) => {
    const after = contentAfter(given[2]);
    if (after) journal.editing(host, editDigest(journal, module, args), after);
    return module.act(...given);
  };
  // A chained edit with nothing to do may find something to do once the later links have run.
  const simulate: AnyModule['simulate'] = (...given) => {
    if (!contentAfter(given[2])) journal.editing(host, editDigest(journal, module, args), undefined);
    return module.simulate?.(...given);
  };
  return { ...module, act, simulate };
};
