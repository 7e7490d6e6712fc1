import { Fields, asText, isTemplate, toBoolean, located, locatedList } from './fields.ts';
import { withoutCollection } from '../../model/builtin.ts';
import type { Compilation } from './compilation.ts';
import type { DiagnosticCollector } from './diagnostics.ts';
import { LOOP_STYLES } from './keywords.ts';
import { didYouMean } from '../../model/text/nearest.ts';
import { checkKeywords } from './inherit.ts';
import type { Located, Loop } from './types.ts';

/** `loop`, or one of `with_*`, and `loop_control`. */
export const loopOf = (fields: Fields, compilation: Compilation): Loop | undefined => {
  const control = controlOf(fields, compilation.diagnostics);
  const items = itemsOf(fields, compilation);
  return items && { ...control, ...items };
};

const itemsOf = (
  fields: Fields,
  { diagnostics, options }: Compilation,
): { readonly items: Located; readonly style: string } | undefined => {
  const found: { readonly items: Located; readonly style: string }[] = [];
  for (const name of fields.names()) {
    const node = fields.get(name);
    const style = name === 'loop' ? name : name.startsWith('with_') ? withoutCollection(name.slice('with_'.length)) : undefined;
    if (!node || style === undefined) continue;
    if (style !== 'loop' && !LOOP_STYLES.includes(style) && !options.inspector.hasLookup(style)) {
      const hint = didYouMean(name, ['loop', ...LOOP_STYLES.map(known => `with_${known}`)]);
      diagnostics.error('E_SYNTAX', fields.keyAt(name), `'${name}' is not a valid attribute for a Task`, hint);
    } else if (node.value !== null) found.push({ items: located(node), style });
    else if (style !== 'loop') diagnostics.error('E_SYNTAX', fields.keyAt(name), `you must specify a value when using ${name}`);
  }
  const [first, second] = found;
  if (second) diagnostics.error('E_SYNTAX', second.items.at, `duplicate loop in task: ${second.style}`);
  return first;
};

const controlOf = (fields: Fields, diagnostics: DiagnosticCollector): Omit<Loop, 'items' | 'style'> => {
  const node = fields.get('loop_control');
  if (node && node.kind !== 'mapping' && node.value !== null) {
    const message =
      'the `loop_control` value must be specified as a dictionary and cannot be a variable itself (though it can contain variables)';
    diagnostics.error('E_SYNTAX', node.at, message);
  }
  if (node?.kind !== 'mapping') return { loopVar: 'item', extended: false, allItems: true };
  const control = new Fields(node);
  checkKeywords(control, 'LoopControl', diagnostics);
  const [indexVar, label, pause] = [control.text('index_var'), control.located('label'), control.located('pause')];
  const breakWhen = locatedList(control.get('break_when'));
  return {
    loopVar: asText(control.get('loop_var')?.value) ?? 'item',
    ...(indexVar ? { indexVar: indexVar.value } : {}),
    ...(label ? { label } : {}),
    ...(pause ? { pause } : {}),
    extended: flagOf(control.located('extended'), false),
    allItems: flagOf(control.located('extended_allitems'), true),
    ...(breakWhen.length > 0 ? { breakWhen } : {}),
  };
};
const flagOf = (keyword: Located | undefined, preset: boolean): boolean | Located =>
  keyword && isTemplate(keyword.value) ? keyword : toBoolean(keyword?.value, preset);
