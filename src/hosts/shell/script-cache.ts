import { hash, randomUUID } from 'node:crypto';

/** Never leaves this process, so no text of a playbook can contain it. */
const MARK = randomUUID();
const CACHED = new RegExp(`(?<=^|\\n)#cached ${MARK}\\n([^]*?\\n)#end ${MARK}\\n`, 'g');

/** Marks whole lines of shell text that many scripts share, so that each remote shell is sent them once. Elsewhere the marks are just comments. */
export const cached = (text: string): string => `#cached ${MARK}\n${text}\n#end ${MARK}\n`;

/** A piece of a script: text to send, text to send and to store under a number, or the number of text that was stored before. */
export type ScriptPiece = { readonly text: string; readonly storeAs?: number } | { readonly stored: number };

/** Only constants of this program are cached, so there are few. Should there be more, the rest is sent each time. */
const MAX_STORED = 128;

/** What one remote shell has stored. A script that was cut must be sent, because the next one relies on what it stores. */
export class ScriptCache {
  readonly #numbers = new Map<string, number>();

  cut(script: string): readonly ScriptPiece[] {
    const pieces: ScriptPiece[] = [];
    let from = 0;
    for (const { 0: whole, 1: text = '', index } of script.matchAll(CACHED)) {
      if (index > from) pieces.push({ text: script.slice(from, index) });
      pieces.push(this.#lookUp(text));
      from = index + whole.length;
    }
    if (from < script.length) pieces.push({ text: script.slice(from) });
    return pieces;
  }

  /**
   * Looks text up by its digest: a substring would keep the whole script in memory. The text is taken as the script has it, because a script within a
   * script is quoted once more.
   */
  #lookUp(text: string): ScriptPiece {
    const digest = hash('sha256', text, 'base64');
    const stored = this.#numbers.get(digest);
    if (stored !== undefined) return { stored };
    if (this.#numbers.size === MAX_STORED) return { text };
    const storeAs = this.#numbers.size + 1;
    this.#numbers.set(digest, storeAs);
    return { text, storeAs };
  }
}
