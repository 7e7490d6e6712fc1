import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { sh } from '../../shell/sh.ts';
import { JUMP_VARIABLE } from './command.ts';

export interface Prompt {
  readonly text: string;
  /** SSH_ASKPASS_PROMPT: `none` for a notice, such as to touch a FIDO key, and `confirm` for a yes-or-no question. */
  readonly kind?: string;
  readonly isOfJump: boolean;
}

/** Passes a prompt to kplay and prints the answer. It fails if there is none. */
const HELPER = `const socket = require("net").connect(process.argv[1]);
process.exitCode = 1;
socket.end(JSON.stringify({ text: process.argv[2], kind: process.env.SSH_ASKPASS_PROMPT, isOfJump: "${JUMP_VARIABLE}" in process.env }));
socket.on("data", answer => { require("fs").writeSync(1, answer); process.exitCode = 0; });`;

/**
 * Answers the prompts of ssh through SSH_ASKPASS. The answers travel over a socket in `directory`, which must be private, so that no secret is in a
 * file, an argument or the environment.
 */
export const serveAskpass = async (
  directory: string,
  answer: (prompt: Prompt) => Promise<string | undefined>,
): Promise<{ readonly program: string; close(): void }> => {
  const [program, path] = [join(directory, 'askpass'), join(directory, 'prompts')];
  await writeFile(program, `#!/bin/sh\nunset NODE_OPTIONS\n${sh`exec ${process.execPath} -e ${HELPER} ${path} "$1"`}\n`, { mode: 0o700 });
  const server = createServer({ allowHalfOpen: true }, socket => {
    let request = '';
    // ssh ends the helper of a notice when the notice is outdated.
    socket.on('error', () => socket.destroy());
    socket.setEncoding('utf8').on('data', (text: string) => (request += text));
    socket.on('end', () => {
      if (request === '') return void socket.end();
      void answer(JSON.parse(request) as Prompt).then(text => socket.end(text === undefined ? '' : `${text}\n`));
    });
  });
  await once(server.listen(path).unref(), 'listening');
  return { program, close: () => void server.close() };
};
