/** A text of the index, or a prefix that several have in common: `text` up to `length`. */
export interface Entry {
  text: string;
  readonly length: number;
  /** Bits that the caller gives a meaning; 0 for a mere prefix. */
  flags: number;
  name: string | undefined;
}
interface Node extends Entry {
  /** The flags of this node and of all below it. */
  reach: number;
  /** The character that leads here from the parent. */
  code: number;
  child: Node | undefined;
  sibling: Node | undefined;
}

export interface Match {
  readonly start: number;
  readonly end: number;
  /** Undefined if only a prefix of an entry was found. */
  readonly entry: Entry | undefined;
}

export const MIN_LENGTH = 4;
/** A prefix of this length counts as a match. That finds truncated secrets, and bounds the work that a failed comparison can waste. */
const MIN_PREFIX = 256;
const FILTER_MASK = 0xffff;

/** Finds many texts in one pass: radix trees, one for each hash of the first four characters. Texts can be added between searches. */
export class TextIndex {
  readonly #roots = new Map<number, Node>();
  /** Flags by a part of the hash, which rules out most positions faster than the map. */
  readonly #filter = new Uint8Array(FILTER_MASK + 1);
  #flags = 0;

  hasAny(flags: number): boolean {
    return (this.#flags & flags) !== 0;
  }

  /** Returns the same entry for the same text. The caller sets its `flags`, to at most the union of those that were passed here. */
  add(text: string, flags: number): Entry {
    const hash = hashOf(packedAt(text, 0, MIN_LENGTH));
    this.#flags |= flags;
    this.#filter[hash & FILTER_MASK]! |= flags;
    let node = this.#roots.get(hash);
    if (!node) this.#roots.set(hash, (node = newNode(text, 0, 0)));
    for (; node.length < text.length; node.reach |= flags) node = descend(node, text);
    node.text = text;
    return node;
  }

  get(text: string, flags: number): Entry | undefined {
    const root = this.#roots.get(hashOf(packedAt(text, 0, MIN_LENGTH)));
    const entry = root && matchAt(root, text, 0, flags)?.entry;
    return entry?.length === text.length ? entry : undefined;
  }

  /** The first match from `from` on of an entry that has one of the flags; the longest at that position. */
  find(text: string, from: number, flags: number): Match | undefined {
    const filter = this.#filter;
    let packed = packedAt(text, from, MIN_LENGTH - 1);
    for (let at = from; at <= text.length - MIN_LENGTH; at++) {
      packed = (packed << 8) ^ text.charCodeAt(at + MIN_LENGTH - 1);
      const hash = hashOf(packed);
      if ((filter[hash & FILTER_MASK]! & flags) === 0) continue;
      const root = this.#roots.get(hash);
      const match = root && matchAt(root, text, at, flags);
      if (match) return match;
    }
    return undefined;
  }
}

const newNode = (text: string, length: number, code: number): Node => ({
  text,
  length,
  flags: 0,
  name: undefined,
  reach: 0,
  code,
  child: undefined,
  sibling: undefined,
});

/** Four more characters shift these out of the 32 bits. */
const packedAt = (text: string, start: number, count: number): number => {
  let packed = 0;
  for (let at = start; at < start + count; at++) packed = (packed << 8) ^ text.charCodeAt(at);
  return packed;
};
const hashOf = (packed: number): number => {
  const mixed = Math.imul(packed, 0x9e3779b1);
  return (mixed ^ (mixed >>> 16)) & 0x3fffffff;
};

/** How many characters of the node the text has at `start`, given that it has the first `known`. */
const commonLength = (node: Node, text: string, start: number, known: number): number => {
  const most = Math.min(node.length, text.length - start);
  let length = known;
  while (length < most && node.text.charCodeAt(length) === text.charCodeAt(start + length)) length++;
  return length;
};

/** The next node on the path of the text, created or split off if need be. */
const descend = (parent: Node, text: string): Node => {
  const code = text.charCodeAt(parent.length);
  let previous: Node | undefined;
  let node = parent.child;
  for (; node && node.code !== code; node = node.sibling) previous = node;
  const length = node ? commonLength(node, text, 0, parent.length) : text.length;
  if (node?.length === length) return node;
  const inserted = newNode(text, length, code);
  if (node) {
    inserted.reach = node.reach;
    inserted.child = node;
    inserted.sibling = node.sibling;
    node.code = node.text.charCodeAt(length);
    node.sibling = undefined;
  }
  if (previous) previous.sibling = inserted;
  else parent.child = inserted;
  return inserted;
};

const matchAt = (root: Node, text: string, start: number, flags: number): Match | undefined => {
  let entry: Entry | undefined;
  let length = 0;
  for (let parent = root; length === parent.length && start + length < text.length;) {
    const code = text.charCodeAt(start + length);
    let node = parent.child;
    while (node && node.code !== code) node = node.sibling;
    if (!node || (node.reach & flags) === 0) break;
    length = commonLength(node, text, start, length);
    if (length === node.length && (node.flags & flags) !== 0) entry = node;
    parent = node;
  }
  if (length - (entry?.length ?? 0) >= MIN_PREFIX) return { start, end: start + length, entry: undefined };
  return entry && { start, end: start + entry.length, entry };
};
