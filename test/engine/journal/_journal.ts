import type { Entry } from '../../../src/engine/journal/entry.ts';
import { Journal } from '../../../src/engine/journal/journal.ts';
import { RunHistory } from '../../../src/engine/journal/history.ts';
import { RerunPrompts } from '../../../src/engine/journal/rerun-prompts.ts';
import { Secrets } from '../../../src/model/secrets.ts';

/** A journal in memory; with `before`, of a run that resumes a killed one. */
export const journalOf = (written: Entry[], before?: readonly Entry[]): Journal =>
  new Journal(
    { write: entry => written.push(entry), flush: () => undefined, sync: () => Promise.resolve() },
    new Secrets(),
    before && {
      past: new RunHistory([{ entries: before, isFinished: false, mayLackEnd: false }]),
      questions: new RerunPrompts({ run: 'test', answers: { again: [], done: [] } }),
    },
  );
