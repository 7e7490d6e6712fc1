import type { Event, Outcome } from '../../model/event.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { HIDDEN, type Secrets, withLeaves } from '../../model/secrets.ts';
import { withoutKeysAndPasswords } from './published/secrets.ts';
import type { Report } from './report.ts';

/** Fields of events, tasks and outcomes that a variable or a host's output can get into. */
const TEXTS: ReadonlySet<string> = new Set(
  'name includes tags message detail hint reason skipReason item handler file command custom origin'.split(' '),
);

/** The event with `change` applied to every such text. A number whose digits it changes becomes stars. */
export const mapTexts = (event: Event, change: (text: string) => string): Event => {
  const mapped = (value: Plain): Plain =>
    withLeaves(value, leaf => (typeof leaf === 'string' ? change(leaf) : change(String(leaf)) === String(leaf) ? leaf : HIDDEN));
  // Reports look up the top-level keys.
  const values = (fields: object): Fields => Object.fromEntries(Object.entries(fields).map(([key, item]) => [key, mapped(item)]));
  const field = (key: string, value: unknown): unknown => {
    if (key === 'task' || key === 'outcome') return record(value as object);
    if (key === 'result' || key === 'origin') return values(value as object);
    if (key === 'changes') return (value as Outcome['changes']).map(values);
    return TEXTS.has(key) ? mapped(value as Plain) : value;
  };
  const record = (fields: object): object => Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, field(key, value)]));
  return record(event) as Event;
};

/** Without the registry's secrets, and without private keys and passwords in URLs that it has not met. */
export const redactText = (text: string, secrets: Secrets): string => withoutKeysAndPasswords(secrets.redact(text));

/** Every report that is stored or sent is opened through this. */
export const redacted = (reports: readonly Report[], secrets: Secrets): Report => ({
  handle(event) {
    if (reports.length === 0) return;
    const shown = mapTexts(event, text => redactText(text, secrets));
    for (const report of reports) report.handle(shown);
  },
  async close() {
    for (const report of reports) await report.close();
  },
});
