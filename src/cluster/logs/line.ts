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
  /** Of an application, a pod or a component. Without one: everything. */
  readonly name?: string | undefined;
  readonly namespace?: string | undefined;
  /** Text that a line has, letter by letter. */
  readonly grep: string;
  /** As a line's time. */
  readonly since: string;
  /** So many of the newest. */
  readonly tail: number;
}

/** A line's time of one in RFC 3339. What is none comes before all others. */
export const timeOf = (text: string): string => {
  const decimals = /\.(\d{1,9})/.exec(text)?.[1] ?? '';
  return `${new Date(Date.parse(text) || 0).toISOString().slice(0, 19)}.${decimals.padEnd(9, '0')}Z`;
};
export const timeAt = (epochMs: number): string => timeOf(new Date(Math.max(0, epochMs)).toISOString());

export const inOrder = (lines: readonly Line[]): readonly Line[] =>
  lines.toSorted((one, other) => Number(one.time > other.time) - Number(one.time < other.time));

/** The same for a line from the store, which has long ones in pieces, and from its host. */
export const keyOf = ({ time, host, source, message }: Line): string => `${time} ${host} ${source} ${message.slice(0, 1000)}`;

/** Whatever a terminal would obey, or reorder text by, as an escape that JSON knows too. Tabs stay. */
export const harmless = (text: string): string =>
  text.replaceAll(/(?!\t)[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);

export const lineText = ({ time, host, source, message }: Line): string =>
  harmless(`${time.slice(0, 23)}Z ${host} ${source} ${message.replace(/\r?\n?$/, '')}`);
