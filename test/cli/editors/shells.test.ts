import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { SHELLS, type Shell } from '../../../src/cli/editors/choices.ts';
import { folder } from '../_kplay.ts';

const BIN = join(import.meta.dirname, '../../../bin');
const RUDE = `odd $(touch ran) \`touch ran\` "it's" a:b \\ !! * é`;
const PROJECT = {
  'kplay.config.yaml': 'inventory: hosts.yml\n',
  'hosts.yml': JSON.stringify({ web: { hosts: { alpha: null, beta: null, 'fe80::1': null, [RUDE]: null } } }),
  'other place/hosts': 'gamma\n',
  'site.yml': JSON.stringify([{ hosts: 'all', tasks: [{ name: 'Say hello', ping: null, tags: ['first', 'second'] }] }]),
};

/** In each, `kplay` is a function that writes down what it was given: the scripts ask the program. */
const POSIX = `PS1='ready> '; kplay() { printf '%s|' "$@" >>given; echo >>given; }`;
const START: Readonly<Record<Shell, { readonly command: string; readonly files: Record<string, string> }>> = {
  bash: { command: 'bash --noprofile --rcfile rc -i', files: { rc: `eval "$(kplay completion bash)"; ${POSIX}` } },
  zsh: {
    command: 'zsh -d -i',
    files: { '.zshrc': `bindkey -e; autoload compinit; compinit -u -D; eval "$(kplay completion zsh)"; ${POSIX}` },
  },
  fish: {
    command: "fish --no-config -i -C 'source rc'",
    files: {
      rc: `kplay completion fish | source; set fish_autosuggestion_enabled 0; function fish_prompt; echo 'ready> '; end
        function kplay; printf '%s|' $argv >>given; echo >>given; end`,
    },
  },
};

/** Types on a terminal, once the shell waits there. */
const typeInto = (command: string, cwd: string, keys: string): Promise<string> =>
  new Promise(done => {
    const env = { PATH: `${BIN}:${process.env['PATH']}`, HOME: cwd, SHELL: '/bin/sh', TERM: 'xterm', LANG: 'C.UTF-8' };
    const child = spawn('script', ['-qefc', `stty rows 50 cols 200; exec ${command}`, '/dev/null'], { cwd, env });
    onTestFinished(() => void child.kill());
    let screen = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      if (!screen.includes('ready>') && (screen + text).includes('ready>')) child.stdin.write(`${keys}exit\r`);
      screen += text;
    });
    child.on('close', () => done(stripVTControlCharacters(screen)));
  });

/** What is typed after `kplay`, and the words that the command then gets. An X shows whether a space was put behind. */
const LINES: readonly (readonly [typed: string, given: string])[] = [
  ['conv\tsi\t--list-h', 'converge|site.yml|--list-h'],
  ['run --lim\talp\tX', 'run|--limit|alpha|X'],
  ['run --limit=alpha,be\tX', 'run|--limit=alpha,beta|X'],
  ['run -l web:alpha:be\t', 'run|-l|web:alpha:beta'],
  ["run -l 'web:!be\tX", 'run|-l|web:!beta|X'],
  ['run -l web:\\&be\t', 'run|-l|web:&beta'],
  ['run -l web,fe80:\t', 'run|-l|web,fe80::1'],
  ['run -l od\tX', `run|-l|${RUDE}|X`],
  ['run -l "od\tX', `run|-l|${RUDE}|X`],
  ["run -l 'od\tX", `run|-l|${RUDE}|X`],
  ['run -i oth\tho\t-l ga\t', 'run|-i|other place/hosts|-l|gamma'],
  ['run -e @~/sit\t', 'run|-e|@~/site.yml'],
  ['run site.yml -t first,s\t--start-at-task Say\\ h\t', 'run|site.yml|-t|first,second|--start-at-task|Say hello'],
  ['man < hosts.y\tX', 'man|X'],
  ['run -l zz\tX', 'run|-l|zzX'],
];
/** Ctrl-B goes back by a letter. fish does not tell what stands after the cursor. */
const IN_THE_MIDDLE = [`run -l ga -i gamut,${'\u0002'.repeat(10)}\t`, 'run|-l|gamut|-i|gamut,'] as const;

test.for(SHELLS)('%s completes lines, and what it puts there stays text', async shell => {
  const { command, files } = START[shell];
  const cwd = folder({ ...PROJECT, ...files });
  const lines = shell === 'fish' ? LINES : [...LINES, IN_THE_MIDDLE];
  const screen = await typeInto(command, cwd, lines.map(([typed]) => `kplay ${typed}\r`).join(''));
  expect(readFileSync(join(cwd, 'given'), 'utf8').trimEnd().split('\n'), screen).toEqual(lines.map(([, given]) => `${given}|`));
  expect(existsSync(join(cwd, 'ran'))).toBe(false);
});

test('zsh finds the script as a file in its fpath, and the first Tab works', async () => {
  const rc = `kplay completion zsh >_kplay; fpath=(~ $fpath); autoload compinit; compinit -u -D; ${POSIX}`;
  const cwd = folder({ '.zshrc': rc });
  await typeInto('zsh -d -i', cwd, 'kplay conv\t\r');
  expect(readFileSync(join(cwd, 'given'), 'utf8')).toBe('converge|\n');
});
