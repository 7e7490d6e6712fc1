import type { Event, Outcome, TaskInfo } from '../../model/event.ts';
import { isFields } from '../../model/json.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { HIDDEN } from '../../model/secrets.ts';

const SECRET_NAME = /pass(?:word|wd|phrase)|(?:^|_)pass$|secret|token|credential|(?:private|api|access)[_-]?key|authorization|cookie/i;
/** Nobody has to put back what a report leaves out, so it may guess more freely than a journal. */
export const mayNameSecret = (name: string): boolean => SECRET_NAME.test(name);

/** Without what is a secret by its looks: private keys, and passwords in URLs. */
export const withoutEvidentSecrets = (text: string): string =>
  text
    .replaceAll(/(-----BEGIN [A-Z ]*PRIVATE KEY-----)[^]*?(-----END [A-Z ]*PRIVATE KEY-----|$)/g, `$1${HIDDEN}$2`)
    .replaceAll(/(:\/\/[^\s/:@]*:)[^\s/@]+@/g, `$1${HIDDEN}@`);

/** Without the texts below keys such as `password` or `token`, and without the data of Kubernetes' Secrets, which an annotation may repeat. */
export const withoutNamedSecrets = (value: Plain): Plain => {
  if (Array.isArray(value)) return value.map(withoutNamedSecrets);
  if (!isFields(value)) return value;
  const isSecret = (key: string): boolean =>
    mayNameSecret(key) || (value['kind'] === 'Secret' && ['data', 'stringData', 'metadata'].includes(key));
  return mapFields(value, (item, key) => (isSecret(key) ? mapTexts(item, () => HIDDEN) : withoutNamedSecrets(item)));
};

/** The event with `hide` applied to whatever a variable may have had a part in. */
export const withoutSecrets = (event: Event, hide: (text: string) => string): Event => {
  const task = (info: TaskInfo): TaskInfo => ({ ...info, name: hide(info.name) });
  const outcome = ({ message, hint, ...rest }: Outcome): Outcome => ({
    ...rest,
    task: task(rest.task),
    result: mapFields(rest.result, item => mapTexts(item, hide)),
    changes: rest.changes.map(change => ({
      ...change,
      ...(change.path !== undefined && { path: hide(change.path) }),
      before: mapTexts(change.before, hide),
      after: mapTexts(change.after, hide),
    })),
    ...(message !== undefined && { message: hide(message) }),
    ...(hint !== undefined && { hint: hide(hint) }),
  });
  switch (event.type) {
    case 'item':
      return { ...event, outcome: outcome(event.outcome), item: hide(event.item) };
    case 'outcome':
      return { ...event, outcome: outcome(event.outcome) };
    case 'task-start':
    case 'unknown-outcome':
      return { ...event, task: task(event.task) };
    case 'play-start':
    case 'no-hosts':
      return { ...event, name: hide(event.name) };
    case 'warning':
      return { ...event, message: hide(event.message) };
    case 'stopped':
      return { ...event, message: hide(event.message), detail: hide(event.detail), hint: hide(event.hint) };
    default:
      return event;
  }
};

/** Numbers too, where `map` changes their digits. */
const mapTexts = (value: Plain, map: (text: string) => string): Plain => {
  if (typeof value === 'string') return map(value);
  if (typeof value === 'number') return map(String(value)) === String(value) ? value : HIDDEN;
  if (Array.isArray(value)) return value.map((item: Plain) => mapTexts(item, map));
  return isFields(value) ? mapFields(value, item => mapTexts(item, map)) : value;
};
const mapFields = (fields: Fields, map: (item: Plain, key: string) => Plain): Fields =>
  Object.fromEntries(Object.entries(fields).map(([key, item]) => [key, map(item, key)]));
