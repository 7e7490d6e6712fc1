export interface Line {
  /** UTC with nine decimals, so that times compare as text. */
  readonly time: string;
  /** The Node's name. */
  readonly host: string;
  /** `namespace/pod/container`, or the name of a unit or of Docker's container. */
  readonly source: string;
  readonly message: string;
}

export interface Query {
  /** The name of an application, a pod or a component. Unset for all logs. */
  readonly name?: string | undefined;
  readonly namespace?: string | undefined;
  /** Literal text that a line must contain. */
  readonly grep: string;
  /** In the format of a line's time. */
  readonly since: string;
  /** The number of most recent lines. */
  readonly tail: number;
}

/** Converts an RFC 3339 time to a line's format. An invalid time sorts first. */
export const timeOf = (text: string): string => {
  const decimals = /\.(\d{1,9})/.exec(text)?.[1] ?? '';
  return `${new Date(Date.parse(text) || 0).toISOString().slice(0, 19)}.${decimals.padEnd(9, '0')}Z`;
};
export const timeAt = (epochMs: number): string => timeOf(new Date(Math.max(0, epochMs)).toISOString());

export const inOrder = (lines: readonly Line[]): readonly Line[] =>
  lines.toSorted((one, other) => Number(one.time > other.time) - Number(one.time < other.time));

/** Identifies a line both in the store, which splits long lines, and on its host. */
export const keyOf = ({ time, host, source, message }: Line): string => `${time} ${host} ${source} ${message.slice(0, 1000)}`;

/** Replaces terminal control and bidirectional characters with JSON escapes. Tabs stay. */
export const harmless = (text: string): string =>
  text.replaceAll(/(?!\t)[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);

export const lineText = ({ time, host, source, message }: Line): string =>
  harmless(`${time.slice(0, 23)}Z ${host} ${source} ${message.replace(/\r?\n?$/, '')}`);
