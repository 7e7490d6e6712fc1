import { escapeControls } from '../../model/text/controls.ts';
import type { Write } from './report.ts';

/** SGR codes, as Ansible's default colors (docs.ansible.com, DEFAULT_COLOR_*). */
const CODES = {
  ok: '0;32',
  changed: '0;33',
  skipped: '0;36',
  failed: '0;31',
  unreachable: '1;31',
  warning: '1;35',
  faint: '0;90',
  strong: '1',
} as const;
export type Tone = keyof typeof CODES;

/** Colors each line apart, so that no color leaks over a line end. */
export type Paint = (tone: Tone, text: string) => string;

export const painter = (color: boolean): Paint =>
  color
    ? (tone, text) => escapeControls(text).replaceAll(/[^\r\n]+/g, line => `\u001b[${CODES[tone]}m${line}\u001b[0m`)
    : (_tone, text) => text;

const PAINTED = new RegExp(`(\u001b\\[(?:${Object.values(CODES).join('|')})m)([^\u001b\n]*)(\u001b\\[0m)`);

/** Escapes all control characters but those of `painter`, whose colors end within their line. */
export const forTerminal = (text: string, color: boolean): string =>
  color
    ? text
        .split(PAINTED)
        .map((part, at) => (at % 2 === 1 ? part : escapeControls(part)))
        .join('')
    : escapeControls(text);

/** Whatever may quote a host is printed through this. */
export const terminalWriter =
  (stream: { write(text: string): unknown }, color: boolean): Write =>
  text =>
    void stream.write(forTerminal(text, color));
