import { execFileSync } from 'node:child_process';
import { pythonsOf } from './interpreter.ts';

interface Installation {
  /** The directory that holds the packages `ansible` and `ansible_collections`. */
  readonly packages: string;
  /** The Python that runs it, which may be one of a virtual environment. */
  readonly python: string;
}

/** Does not import the package. */
const LOCATE = `
import importlib.util, os, sys
spec = importlib.util.find_spec('ansible')
print(os.path.dirname(list(spec.submodule_search_locations)[0]) if spec else '', sys.executable, sep='\\n')
`;

/** The Ansible that is installed on the controller, looked for when it is first needed. */
export class InstalledAnsible {
  readonly #env: NodeJS.ProcessEnv;
  readonly #python: string | undefined;
  #found: { readonly is: Installation | undefined } | undefined;
  /** `python` is the one that has it, where that is said. */
  constructor(env: NodeJS.ProcessEnv, python?: string) {
    this.#env = env;
    this.#python = python;
  }
  get found(): Installation | undefined {
    return (this.#found ??= { is: this.#python === undefined ? firstOf(pythonsOf(this.#env)) : locate(this.#python) }).is;
  }
  /** The Python that has it, or is said to. */
  get python(): string | undefined {
    return this.#python ?? this.found?.python;
  }
}

const firstOf = (pythons: Iterable<string>): Installation | undefined => {
  const asked = new Set<string>();
  for (const python of pythons) {
    const found = asked.has(python) ? undefined : locate(python);
    if (found) return found;
    asked.add(python);
  }
  return undefined;
};

const locate = (program: string): Installation | undefined => {
  try {
    const printed = execFileSync(program, ['-c', LOCATE], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'], timeout: 20_000 });
    const [packages = '', python = program] = printed.trimEnd().split('\n');
    return packages === '' ? undefined : { packages, python };
  } catch {
    // There is no such program, or it is no Python.
    return undefined;
  }
};
