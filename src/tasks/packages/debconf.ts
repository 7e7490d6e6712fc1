import type * as z from 'zod';
import type { Fields, Plain } from '../../model/module.ts';
import { answers, password, passwordSubject } from '../../hosts/probes/packages/debconf.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { any, argsOf, bool, choice, optional, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';

const args = argsOf(() => ({
  name: str.describe('The package.'),
  question: optional(str).describe('The debconf question. Unset: only return the current answers.'),
  vtype: optional(choice('boolean', 'error', 'multiselect', 'note', 'password', 'seen', 'select', 'string', 'text', 'title')).describe(
    "The question's type.",
  ),
  value: optional(any).describe('The answer. For `multiselect` it may be a list.'),
  unseen: bool.default(false).describe('Do not mark the question as seen.'),
})).superRefine(({ question, vtype, value }, context) => {
  const given = [question, vtype, value].filter(item => item !== undefined).length;
  if (given !== 0 && given !== 3) context.addIssue('parameters are required together: question, vtype, value');
  if (Array.isArray(value) && value.some(item => typeof item !== 'string'))
    context.addIssue("Invalid value provided for 'multiselect': every item must be a string");
  else if (typeof value === 'object' && (vtype !== 'multiselect' || !Array.isArray(value)))
    context.addIssue('value must be a string; only vtype multiselect accepts a list');
});
type Args = z.output<typeof args>;
interface Seen {
  readonly answers: ReadonlyMap<string, string>;
  readonly password: string | undefined;
}

/** As debconf keeps it: what YAML took for a boolean is one of its words. */
const answerOf = ({ value = '', vtype }: Args): string => {
  if (Array.isArray(value)) return value.map(String).toSorted().join(', ');
  return vtype === 'boolean' || typeof value === 'boolean' ? String(value).toLowerCase() : String(value as Plain);
};
const currentOf = ({ question = '', vtype, value }: Args, seen: Seen): string | undefined => {
  const answer = seen.answers.get(question);
  if (answer === undefined) return undefined;
  if (vtype === 'password') return seen.password;
  if (vtype === 'boolean') return answer.toLowerCase();
  return Array.isArray(value)
    ? answer
        .split(',')
        .map(item => item.trim())
        .toSorted()
        .join(', ')
    : answer;
};
/** What debconf-show(1) says in place of a password. */
const HIDDEN = '(password omitted)';
const told = (params: Args, answer: string): string => (params.vtype === 'password' ? HIDDEN : answer);

/** ansible.builtin.debconf: answers to questions that packages ask when they are installed. */
export const debconf = defineModule<Seen>()({
  name: 'debconf',
  summary: 'Set the debconf answers of a package.',
  args,
  aliases: { pkg: 'name', selection: 'question', setting: 'question', answer: 'value' },
  contents: ['value'],
  reach: 'host',
  observe: ({ name, question = '', vtype }) => ({
    answers: { kind: answers, subject: name },
    password: vtype === 'password' ? { kind: password, subject: passwordSubject(name, question) } : undefined,
  }),
  analyze(params, seen) {
    const { question } = params;
    const before = currentOf(params, seen);
    if (question === undefined || before === answerOf(params)) return [];
    return [{ key: question, before: before === undefined ? null : told(params, before), after: told(params, answerOf(params)) }];
  },
  act: params => [
    {
      script: sh`LC_ALL=C debconf-set-selections ${params.unseen ? ['-u'] : []}`,
      stdin: Buffer.from(`${params.name} ${params.question ?? ''} ${params.vtype ?? ''} ${answerOf(params)}\n`),
    },
  ],
  result(params, seen, changes): Fields {
    const { question = '' } = params;
    if (changes.length === 0) return { msg: '', current: Object.fromEntries(seen.answers) };
    const before = seen.answers.get(question);
    const previous = before === undefined ? { ...Object.fromEntries(seen.answers), [question]: '' } : { [question]: before };
    return { msg: '', current: { [question]: told(params, answerOf(params)) }, previous };
  },
});
