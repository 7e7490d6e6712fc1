import { KplayError } from '../../../model/errors.ts';
import type { CommandDefinition } from '../../command.ts';
import type { System } from '../../../app/system.ts';
import { SHELLS, type Shell } from '../choices.ts';
import { commandName } from '../../usage.ts';
import { named, type Offer, offer } from './offer.ts';
import { type Position, positionOf } from './position.ts';
import { quotedAfter, splitWords } from './words.ts';

/** The completions, with the state of the line at the cursor. */
interface Answer extends Offer {
  /** What the word at the cursor has before `typed`. */
  readonly head: string;
  readonly open: string;
}

/**
 * `kplay __complete SHELL BEFORE AFTER …`: prints completions at the cursor, in the format of that shell's script.
 */
export const printAnswer = async (args: readonly string[], commands: readonly CommandDefinition[], system: System): Promise<number> => {
  const [name, before = '', after = '', ...more] = args;
  const shell = SHELLS.find(one => one === name);
  if (!shell) throw new KplayError('E_USAGE', '__complete is internal to the scripts of `kplay completion`');
  const { words, open } = splitWords(before);
  // Variables may be set before the program's name.
  const typed = words.slice(words.findIndex(word => !/^\w+=/.test(word)) + 1);
  const word = typed.at(-1) ?? '';
  const later = splitWords(before + after).words.slice(words.length);
  const found =
    typed.length === 0 ? offer('', []) : await offerAt(positionOf([...typed, ...later], typed.length - 1, commands), word, system);
  const lines = LINES[shell]({ ...found, head: word.slice(0, word.length - found.typed.length), open }, ...more);
  system.stdout.write(lines.map(line => `${line}\n`).join(''));
  return 0;
};

const offerAt = async (position: Position, word: string, system: System): Promise<Offer> => {
  const { path, commands, flags, takesOptions, slot } = position;
  if (commands.length > 0 && !word.startsWith('-'))
    return offer(
      word,
      commands.map(command => ({ name: commandName(command), about: command.summary })),
    );
  if (slot) return await (await import('./values.ts')).offerValues(slot, position, system);
  const options = [
    ...flags.flatMap(({ shown, option }) => named(shown, option.help)),
    ...named(['-h', '--help'], 'print help'),
    ...(path.length === 0 ? named(['--version'], 'print the version') : []),
  ];
  return offer(word, takesOptions && (word !== '' || flags.length > 0) ? options : []);
};

/** bash's COMP_TYPE when it only lists the completions. */
const LISTING = '63';

const LINES: Readonly<Record<Shell, (answer: Answer, ...more: string[]) => readonly string[]>> = {
  // Readline replaces what it considers the word, which also ends at `:` and `=`, and quotes nothing.
  bash: ({ typed, candidates, open }, replaced = '', type = '') => [
    candidates.some(({ isUnfinished }) => isUnfinished) ? 'nospace' : 'space',
    ...candidates.map(({ name }) =>
      type === LISTING && candidates.length > 1 ? name : replaced + quotedAfter(open, name.slice(typed.length)),
    ),
  ],
  zsh: ({ head, candidates }) => [
    String(head.split(head.slice(-1)).length - 1),
    head.slice(-1),
    ...candidates.map(
      ({ name, about, isUnfinished }) => (isUnfinished ? '+' : '=') + name.replaceAll(/[\\:]/g, '\\$&') + (about ? `:${about}` : ''),
    ),
  ],
  fish: ({ head, candidates }) => candidates.map(({ name, about }) => head + name + (about ? `\t${about}` : '')),
};
