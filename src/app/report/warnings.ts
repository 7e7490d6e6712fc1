import { isFields } from '../../model/json.ts';
import type { Fields, Plain } from '../../model/module.ts';
import { lineWidth, wrapText } from '../../model/text/wrap-text.ts';
import { painter } from './paint.ts';
import { warningText } from './event-text.ts';
import type { Report, Write } from './report.ts';

export interface WarningOptions {
  readonly color: boolean;
  /** Terminal width; left out where there is none. */
  readonly columns?: number;
  /** Whether deprecation warnings are printed; true by default. */
  readonly deprecations?: boolean;
}

/** Warnings as ansible.utils.display writes them: each once, in lines that fit the terminal. */
export class Warnings {
  readonly #write: Write;
  readonly #options: WarningOptions;
  readonly #printed = new Set<string>();

  constructor(write: Write, options: WarningOptions) {
    this.#write = write;
    this.#options = options;
  }

  /** A `whole` message is not wrapped, so that editors recognize the file:line in it. */
  print(message: string, whole = false): void {
    this.#printOnce(`[WARNING]: ${message}`, whole);
  }

  /** Prints the warnings and deprecations in a module's result. */
  printFromResult({ warnings, deprecations }: Fields): void {
    if (Array.isArray(warnings)) for (const message of warnings) this.print(String(message));
    if (this.#options.deprecations === false || !Array.isArray(deprecations)) return;
    for (const one of deprecations) if (isFields(one)) this.#printOnce(`[DEPRECATION WARNING]: ${deprecationText(one)}`);
  }

  #printOnce(text: string, whole = false): void {
    if (this.#printed.has(text)) return;
    this.#printed.add(text);
    const lines = whole ? [text] : wrapText(text, lineWidth(this.#options.columns));
    this.#write(`${painter(this.#options.color)('warning', lines.join('\n'))}\n`);
  }
}

/** Warnings alone, for commands that print what they are asked for themselves. */
export const warningsReport = (write: Write, options: WarningOptions): Report => {
  const warnings = new Warnings(write, options);
  return {
    handle: event => {
      if (event.type === 'warning') warnings.print(warningText(event));
    },
    close: () => Promise.resolve(),
  };
};

const deprecationText = ({ msg, date, version, collection_name: collection }: Readonly<Record<string, Plain>>): string => {
  const said = String(msg ?? '').trim();
  const from = typeof collection === 'string' ? `from ${collection === 'ansible.builtin' ? 'ansible-core' : collection} ` : '';
  const when = date ? `in a release after ${String(date)}` : version ? `in version ${String(version)}` : 'in a future release';
  return (
    `${said}${/[!?.]$/.test(said) ? '' : '.'} This feature will be removed ${from}${when}. ` +
    'Deprecation warnings can be disabled by setting deprecation_warnings=False in ansible.cfg.'
  );
};
