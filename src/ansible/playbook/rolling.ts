import type { Value } from '../value/value.ts';
import type { Compilation, TaskContext } from './compilation.ts';
import { asText, Fields, holdsTemplate, scalarText } from './fields.ts';
import { checkKeywords } from './inherit.ts';
import { taskList } from './tasks.ts';
import type { Located, Rolling } from './types.ts';

const whole = (least: number) => (text: string) => /^\d+$/.test(text) && Number(text) >= least;
const share = (text: string): boolean => /^\d+(?:\.\d+)?%$/.test(text) && Number.parseFloat(text) > 0 && Number.parseFloat(text) <= 100;

/** Keywords of one value each: what a literal must look like, and how that is called. */
type Single = 'canary' | 'batch' | 'maxUnavailable' | 'soak';
const VALUES: Readonly<Record<string, readonly [property: Single, fits: (text: string) => boolean, wanted: string]>> = {
  canary: ['canary', text => whole(0)(text) || share(text), 'a number or a percentage of hosts'],
  batch: ['batch', text => whole(1)(text) || share(text), 'a number of hosts (at least 1) or a percentage'],
  max_unavailable: ['maxUnavailable', text => whole(1)(text) || share(text), 'a number of hosts (at least 1) or a percentage'],
  soak: ['soak', text => /^\d+(?:\.\d+)?$/.test(text), 'a number of seconds'],
};

/** Keywords of the play that `rolling` takes the place of. */
const REPLACED = ['serial', 'max_fail_percentage'];

/** The play keyword `rolling:`, kplay's own. */
export const rollingOf = (play: Fields, context: TaskContext): Rolling | undefined => {
  const { diagnostics } = context.compilation;
  const node = play.get('rolling');
  if (!node || node.value === null) return undefined;
  for (const keyword of REPLACED.filter(name => play.has(name)))
    diagnostics.error(
      'E_SYNTAX',
      play.keyAt(keyword),
      `'${keyword}' and 'rolling' are mutually exclusive`,
      `remove '${keyword}': rolling replaces it`,
    );
  if (node.kind !== 'mapping')
    return void diagnostics.error('E_SYNTAX', node.at, "'rolling' must be a mapping", 'rolling: {canary: 1, batch: 25%, gate: [ … ]}');
  const fields = new Fields(node);
  checkKeywords(fields, 'Rolling', diagnostics);
  const gate = taskList(fields.get('gate'), 'gate', context);
  if (fields.has('soak') && gate.length === 0)
    diagnostics.error('E_SYNTAX', fields.keyAt('soak'), "'soak' requires 'gate', which is checked again after the soak time");
  const unavailable = listOf(fields, context.compilation);
  const partitions = fields.located('partitions');
  return {
    at: node.at,
    ...(partitions && { partitions }),
    ...valuesOf(fields, context.compilation),
    ...(unavailable && { unavailable }),
    gate,
    rollback: taskList(fields.get('rollback'), 'rollback', context),
  };
};

const isScalar = (value: Value): boolean => !(value instanceof Map || Array.isArray(value));

const valuesOf = (fields: Fields, { diagnostics }: Compilation): Partial<Pick<Rolling, Single>> => {
  const found: Partial<Record<Single, Located>> = {};
  for (const [keyword, [property, fits, wanted]] of Object.entries(VALUES)) {
    const given = fields.located(keyword);
    if (!given) continue;
    found[property] = given;
    if (holdsTemplate(given.value) || (isScalar(given.value) && fits(scalarText(given.value).trim()))) continue;
    diagnostics.error('E_SYNTAX', given.at, `'${keyword}' must be ${wanted}`);
  }
  return found;
};

const listOf = (fields: Fields, { diagnostics }: Compilation): Located | undefined => {
  const given = fields.located('unavailable');
  const isList = Array.isArray(given?.value) && given.value.every(item => asText(item) !== undefined);
  if (given && !isList && !holdsTemplate(given.value))
    diagnostics.error('E_SYNTAX', given.at, "'unavailable' must be a list of host names, or a template that returns one");
  return given;
};
