/** C0 and C1 controls and DEL, and what reorders a line. Tabs and line ends are harmless; a lone carriage return overwrites the line. */
const CONTROL = /(?![\t\n]|\r\n)[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu;

/** A text that cannot steer a terminal. The escapes are JSON's, so JSON stays valid and keeps its value. */
export const escapeControls = (text: string): string =>
  text.replaceAll(CONTROL, char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** With the erasure to the line's end that grep and gcc send after each colour. */
// oxlint-disable-next-line no-control-regex
export const COLOR = /(\u001b\[[\d;:]*m(?:\u001b\[K)?)/g;

/** For a page or a file, where colours mean nothing: drops colour codes and escapes other controls. */
export const withoutControls = (text: string): string => escapeControls(text.replaceAll(COLOR, ''));
