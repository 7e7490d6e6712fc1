import type { CommandDefinition } from '../../command.ts';
import { argumentsOf, commandName, type Flag, flagsOf, type Placeholder } from '../../usage.ts';

/** A value on the command line, possibly still empty. */
export interface Slot {
  readonly placeholder: Placeholder;
  /** The option that the value belongs to; absent for an argument. */
  readonly flag?: Flag;
  readonly text: string;
}

/** The role of the word at the cursor, and the rest of the command line. */
export interface Position {
  /** The names of the commands that lead here. */
  readonly path: readonly string[];
  /** The subcommands that the word may name. */
  readonly commands: readonly CommandDefinition[];
  readonly flags: readonly Flag[];
  readonly takesOptions: boolean;
  /** Its text is the end of the word: `--limit=` and `-l` may stand before it. */
  readonly slot: Slot | undefined;
  /** The values of all other words, those after the cursor too. */
  readonly others: readonly Slot[];
}

/** Parses the words after `kplay` like commander, but tolerates invalid and missing ones. */
export const positionOf = (words: readonly string[], cursor: number, all: readonly CommandDefinition[]): Position => {
  const path: string[] = [];
  let command: CommandDefinition = { usage: 'kplay', summary: '', commands: all };
  // `kplay help COMMAND` is commander's.
  const asksHelp = cursor > 0 && words[0] === 'help';
  for (const word of words.slice(Number(asksHelp), cursor)) {
    const next = command.commands?.find(one => commandName(one) === word);
    if (!next) break;
    path.push(word);
    command = next;
  }
  const first = path.length + Number(asksHelp);
  const { slots, optionsEnd } = slotsOf(words.slice(first), command);
  const at = cursor - first;
  return {
    path,
    commands: at === 0 ? (command.commands ?? []) : [],
    flags: flagsOf(command),
    takesOptions: at <= optionsEnd,
    slot: slots[at],
    others: slots.filter((slot, index): slot is Slot => slot !== undefined && index !== at),
  };
};

/** For each word the value that it holds, if any; and the last word that may be an option. */
const slotsOf = (words: readonly string[], command: CommandDefinition): { slots: readonly (Slot | undefined)[]; optionsEnd: number } => {
  const [flags, placeholders] = [flagsOf(command), [...argumentsOf(command)]];
  let optionsEnd = Infinity;
  let waiting: Flag | undefined;
  const slots = words.map((text, index): Slot | undefined => {
    const flag = waiting;
    waiting = undefined;
    if (flag?.value && (flag.value.isRequired || !text.startsWith('-'))) return { placeholder: flag.value, flag, text };
    if (index <= optionsEnd && text.startsWith('-')) {
      if (text === '--') optionsEnd = index;
      const found = valuedFlag(text, flags);
      if (found?.text !== undefined) return { placeholder: found.flag.value!, flag: found.flag, text: found.text };
      waiting = found?.flag;
      return undefined;
    }
    if (command.passesOptionsOn) optionsEnd = Math.min(optionsEnd, index);
    const placeholder = placeholders[0]?.isRepeated ? placeholders[0] : placeholders.shift();
    return placeholder && { placeholder, text };
  });
  return { slots, optionsEnd };
};

/** The option in this word that takes a value, and the value if it is in the word too: `--limit=web`, `-lweb`, `-CDl`. */
const valuedFlag = (word: string, flags: readonly Flag[]): { readonly flag: Flag; readonly text: string | undefined } | undefined => {
  const find = (spelling: string): Flag | undefined => flags.find(({ spellings, value }) => value && spellings.includes(spelling));
  const [, long, text] = /^(--[^=]*)(?:=([^]*))?$/.exec(word) ?? [];
  if (long !== undefined) {
    const flag = find(long);
    return flag && { flag, text };
  }
  for (let index = 1; index < word.length; index++) {
    const flag = find(`-${word[index]}`);
    if (flag) return { flag, text: word.slice(index + 1) || undefined };
  }
  return undefined;
};
