import { isFields } from '../../model/json.ts';
import type { Fields, Plain } from '../../model/module.ts';

/**
 * Since ansible-core 2.19 modules tell warnings and errors as objects that name their type. Playbooks see what they saw before: texts, and for what is
 * deprecated the fields of the text's place.
 */
export const withoutSummaries = (fields: Fields): Fields => {
  const { warnings, deprecations, exception } = fields;
  return {
    ...fields,
    ...(Array.isArray(warnings) && { warnings: warnings.map(one => (isSummary(one) ? messageOf(one) : one)) }),
    ...(Array.isArray(deprecations) && { deprecations: deprecations.map(one => (isSummary(one) ? deprecationOf(one) : one)) }),
    ...(isSummary(exception) && { exception: tracebackOf(exception) }),
  };
};

const isSummary = (value: Plain | undefined): value is Fields => isFields(value) && /^\w+Summary$/.test(String(value['__ansible_type']));
const inner = (value: Fields, name: string): Fields => {
  const found = value[name];
  return isFields(found) ? found : {};
};
const textAt = (value: Fields, name: string): string => (typeof value[name] === 'string' ? value[name] : '');

/** An error's message, and after it those of what it came from, unless it ends with them anyway. */
const messageOf = (summary: Fields): string => {
  const messages: string[] = [];
  let event = inner(summary, 'event');
  for (;;) {
    messages.push(textAt(event, 'msg'));
    const chain = inner(event, 'chain');
    if (chain['follow'] === false || !isFields(chain['event'])) break;
    event = chain['event'];
  }
  return messages.reduceRight((cause, message) => (message.endsWith(cause) ? message : `${message.replace(/[. ]+$/, '')}: ${cause}`));
};

const deprecationOf = (summary: Fields): Fields => {
  const { resolved_name: name = null, type = null } = inner(summary, 'deprecator');
  const { version = null, date = null } = summary;
  return {
    msg: messageOf(summary),
    collection_name: typeof name === 'string' ? name.split('.').slice(0, 2).join('.') : null,
    ...(date === null ? { version } : { date }),
    deprecator: { resolved_name: name, type },
  };
};

const tracebackOf = (summary: Fields): string => textAt(inner(summary, 'event'), 'formatted_traceback') || '(traceback unavailable)';
