import { join } from 'node:path';
import type { Event } from '../../model/event.ts';
import type { Fields } from '../../model/json.ts';
import { LineProcess } from './process.ts';

export interface CallbackSettings {
  /** The command line, under the names of ansible-playbook's options. */
  readonly options: Fields;
  /** Vault labels, each with its password in base64. */
  readonly secrets: readonly (readonly [string, string])[];
  readonly columns: number;
  /** Directories of playbooks, which may have plugins of their own. */
  readonly folders: readonly string[];
  /** Directories that hold `ansible_collections`. */
  readonly collections: readonly string[];
  /** The plugins print the run's lines; otherwise somebody else does. */
  readonly lines: boolean;
}
export interface Printed {
  readonly out: string;
  readonly err: string;
}

/** Callback plugins in the user's own ansible-core. Each event waits until all of them have heard it, so that what they print comes in turn. */
export class CallbackPlugins {
  readonly #process: LineProcess;
  constructor(python: string, env: Readonly<Record<string, string | undefined>>) {
    this.#process = new LineProcess(python, ['-u', join(import.meta.dirname, 'callbacks.py')], env);
  }
  start(settings: CallbackSettings): Printed {
    return this.#tell(settings);
  }
  tell(event: Event): Printed {
    return this.#tell(event);
  }
  close(): void {
    this.#process.close();
  }
  #tell(message: object): Printed {
    this.#process.write(JSON.stringify(message));
    // callbacks.py wrote it.
    return JSON.parse(this.#process.read()) as Printed;
  }
}
