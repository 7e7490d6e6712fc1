import { KplayError } from '../../model/errors.ts';
import { encrypt, type Secret } from '../../ansible/vault/vault.ts';
import type { stringEncryption } from '../settings/definitions/commands.ts';
import type { ValuesOf } from '../settings/option.ts';
import { askLine, askPassword } from '../input/password.ts';
import type { System } from '../system.ts';
import { readInput } from './files.ts';

export type StringFlags = ValuesOf<typeof stringEncryption.options>;

interface StringToEncrypt {
  readonly name?: string;
  readonly text: Buffer;
  readonly from: string;
}
/** As ansible-vault does. */
const INDENT = ' '.repeat(10);

/** Encrypts texts from the prompt, stdin and the command line as `!vault` values that can be pasted into a file of variables. */
export const encryptedStrings = async (words: readonly string[], flags: StringFlags, secret: Secret, system: System): Promise<string> => {
  const given = words.filter(word => word !== '-');
  const reads = given.length < words.length || flags.stdinName !== undefined || (words.length === 0 && flags.prompt !== true);
  if (reads && flags.prompt === true)
    throw new KplayError('E_USAGE', 'The --prompt option is not supported if also reading input from stdin');
  const texts = [
    ...(flags.prompt === true ? [await fromPrompt(flags)] : []),
    ...(reads ? [fromStdin(flags, system)] : []),
    ...fromArguments(given, flags, system),
  ];
  if (texts.some(({ text }) => text.length === 0)) throw new KplayError('E_USAGE', 'a string to encrypt is empty');
  for (const [index, text] of texts.entries()) if (texts.length > 1) system.stderr.write(heading(text, index + 1));
  return texts.map(text => `${toYamlValue(text, secret)}\n`).join('');
};

const fromPrompt = async ({ showInput = false }: StringFlags): Promise<StringToEncrypt> => {
  const name = await askLine('Variable name (enter for no name): ');
  const text = showInput ? await askLine('String to encrypt: ') : await askPassword('String to encrypt (hidden): ');
  return { ...(name !== '' && { name }), text: Buffer.from(text), from: 'the interactive prompt' };
};
const fromStdin = ({ stdinName: name }: StringFlags, { stdout, stderr }: System): StringToEncrypt => {
  if (stdout.isTTY)
    stderr.write('Reading plaintext input from stdin. (ctrl-d to end input, twice if your content does not already have a newline)\n');
  return { ...(name !== undefined && { name }), text: readInput('-'), from: 'stdin' };
};
const fromArguments = (words: readonly string[], { names = [] }: StringFlags, { stderr }: System): readonly StringToEncrypt[] => {
  if (names.length > 0 && words.length > names.length)
    stderr.write(
      'The number of --name options do not match the number of args.\n' +
        `The last named variable will be "${names.at(-1)}". The rest will not have names.\n`,
    );
  // As in Ansible, texts beyond the number of names have none.
  return words.map((word, index) => {
    const name = names[index];
    return { ...(name !== undefined && { name }), text: Buffer.from(word), from: 'the command line args' };
  });
};

const heading = ({ name, from }: StringToEncrypt, number: number): string =>
  name === undefined
    ? `# The encrypted version of the string #${number} from ${from}.)\n`
    : `# The encrypted version of variable ("${name}", the string #${number} from ${from}).\n`;

export const toYamlValue = ({ name, text }: Omit<StringToEncrypt, 'from'>, secret: Secret): string => {
  const lines = encrypt(text, secret).trimEnd().split('\n');
  return [`${name === undefined ? '' : `${name}: `}!vault |`, ...lines.map(line => INDENT + line)].join('\n');
};
