import { existsSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import type { ParsedSshArgs } from './args.ts';
import { ConfigFiles } from './files.ts';
import { KEYWORDS } from './keywords.ts';
import { configError, type ConfigLine, type HostConfig, isNone } from './line.ts';
import { type MatchContext, matchesCriteria, UnknownCriterion } from './match.ts';
import { matchesPattern, matchesPatterns } from '../../../model/host-names.ts';
import { ConfigPrograms } from './program.ts';
import { type Destination, destinationOf, expandPath, expandTokens, type LocalUser } from './tokens.ts';

/**
 * Gives a function that finds the settings of a host. `file` replaces the user's and the system's configuration, and `-F` on the host's own command line
 * replaces both; with `none` no file is read.
 */
export const sshConfig = (user: LocalUser, file?: string): ((host: string, args: ParsedSshArgs) => Promise<HostConfig>) => {
  const context = { ...user, files: new ConfigFiles(), programs: new ConfigPrograms() };
  const userDirectory = join(user.home, '.ssh');
  const defaults = [
    { file: join(userDirectory, 'config'), base: userDirectory },
    { file: '/etc/ssh/ssh_config', base: '/etc/ssh' },
  ];
  return async (host, args) => {
    refuseUnsafeNames(host, args);
    const only = (args.file ?? file)?.replace(/^~(?=\/)/, user.home);
    if (only !== undefined && only !== 'none' && !existsSync(only)) throw configError(`${only} does not exist`, undefined);
    const sources = only === undefined ? defaults : only === 'none' ? [] : [{ file: only, base: userDirectory }];
    try {
      return await readHostConfig(host, args.lines, sources, context);
    } catch (error) {
      if (!(error instanceof UnknownCriterion)) throw error;
      const resolved = await context.programs.resolve(host, args.lines, only);
      if (resolved === undefined) throw error;
      // `match` selects OpenSSH, which reads all the other settings itself.
      return new Map([...resolved, ['match', [error.criterion]]]);
    }
  };
};

/** The names become part of the user's own commands, where nothing quotes them (`%h`, `%r`). ssh refuses such names too. */
const refuseUnsafeNames = (host: string, { lines }: ParsedSshArgs): void => {
  const user = lines.find(({ keyword }) => keyword === 'user')?.words[0] ?? '';
  if (/^-|[\s'`"$\\;&<>|(){},\p{Cc}]/u.test(host)) throw configError(`invalid host name '${host}'`, undefined);
  if (/^-|['`";&<>|(){}\p{Cc}]|\s-|\\$/u.test(user)) throw configError(`invalid user name '${user}'`, undefined);
};

/** A file, and the directory that relative names in its Include lines start from. */
interface Source {
  readonly file: string;
  readonly base: string;
}

interface ReaderContext extends LocalUser {
  readonly files: ConfigFiles;
  readonly programs: ConfigPrograms;
}

/** Reads the command line and then the files for one host, as readconf.c does: the first value of a keyword counts. */
const readHostConfig = async (
  host: string,
  args: readonly ConfigLine[],
  sources: readonly Source[],
  context: ReaderContext,
): Promise<HostConfig> => {
  const reader = new HostConfigReader(host, context);
  for (const line of args) if (KEYWORDS.has(line.keyword) || (await reader.isKnownToSsh(line))) reader.apply(line);
  for (const source of sources) await reader.read(source);
  if (await reader.useFinalName()) for (const source of sources) await reader.read(source);
  return reader.settings;
};

/** Keywords whose lines add to those before. */
const LISTS = new Set(['identityfile', 'certificatefile']);
const MAX_INCLUDE_DEPTH = 16;

class HostConfigReader {
  readonly settings = new Map<string, readonly string[]>();
  readonly #original: string;
  readonly #context: ReaderContext;
  /** What Host lines are compared with. In the second pass this is the final name. */
  #host: string;
  #isFinal = false;
  #needsSecondPass = false;

  constructor(original: string, context: ReaderContext) {
    this.#original = original;
    this.#host = original;
    this.#context = context;
  }

  /** A Host or Match block ends with its file. What a block includes applies only where the block does. */
  async read({ file, base }: Source, blockApplies = true, depth = 0): Promise<void> {
    let applies = blockApplies;
    for (const line of this.#context.files.lines(file)) {
      const { keyword, words, at } = line;
      if (keyword === 'host') {
        applies = blockApplies && matchesPatterns(this.#host, words);
      } else if (keyword === 'match') {
        applies = (await matchesCriteria(words, this.#matchContext(), at)) && blockApplies;
      } else if (keyword === 'include') {
        if (depth === MAX_INCLUDE_DEPTH) throw configError('Include directives are nested too deeply', at);
        const names = words.flatMap(word => this.#context.files.glob(expandPath(word, this.#destination(), this.#context), base));
        for (const name of names) await this.read({ file: name, base }, applies, depth + 1);
      } else {
        // A misspelled keyword is an error in any block.
        const isKnown = KEYWORDS.has(keyword) || (await this.isKnownToSsh(line));
        if (applies && isKnown) this.apply(line);
      }
    }
  }

  apply({ keyword, words }: ConfigLine): void {
    const known = this.settings.get(keyword);
    if (keyword === 'sendenv') this.settings.set(keyword, addSendEnv(known ?? [], words));
    else if (LISTS.has(keyword)) this.settings.set(keyword, [...new Set([...(known ?? []), ...words])]);
    else if (known) return;
    else if (keyword !== 'proxyjump') this.settings.set(keyword, words);
    else if (!this.settings.has('proxycommand')) {
      this.settings.set(keyword, words);
      // Of ProxyJump and ProxyCommand the first one rules the other out.
      if (!isNone(words)) this.settings.set('proxycommand', ['none']);
    }
  }

  /** Sets the host's final name. Returns whether everything has to be read again with it. */
  async useFinalName(): Promise<boolean> {
    const { host } = this.#destination();
    const name = isIP(host) === 0 ? host.toLowerCase() : host;
    const isCanonical = /^(yes|true|always)$/i.test(this.settings.get('canonicalizehostname')?.[0] ?? '');
    this.#host = isCanonical ? await this.#context.programs.canonicalName(name, this.settings) : name;
    this.settings.set('hostname', [this.#host]);
    this.#isFinal = true;
    return isCanonical || this.#needsSecondPass;
  }

  /** Fails for a keyword that neither IgnoreUnknown nor the installed ssh knows. */
  async isKnownToSsh(line: ConfigLine): Promise<boolean> {
    const ignored = this.settings.get('ignoreunknown')?.[0]?.toLowerCase() ?? '';
    try {
      await this.#context.programs.checkLine(line);
      return true;
    } catch (error) {
      if (matchesPatterns(line.keyword, ignored.split(','))) return false;
      throw error;
    }
  }

  #destination(): Destination {
    return destinationOf(this.#original, this.settings, this.#context, this.#isFinal);
  }

  #matchContext(): MatchContext {
    const destination = this.#destination();
    return {
      ...destination,
      tag: this.settings.get('tag')?.[0] ?? '',
      isFinal: this.#isFinal,
      localUser: this.#context.userName,
      requestSecondPass: () => (this.#needsSecondPass = true),
      exec: command => this.#context.programs.succeeds(expandTokens(command, destination, this.#context)),
    };
  }
}

/** SendEnv collects patterns. One with a `-` removes those that it matches. */
const addSendEnv = (known: readonly string[], words: readonly string[]): readonly string[] =>
  words.reduce<readonly string[]>(
    (patterns, word) => (word.startsWith('-') ? patterns.filter(pattern => !matchesPattern(word.slice(1), pattern)) : [...patterns, word]),
    known,
  );
