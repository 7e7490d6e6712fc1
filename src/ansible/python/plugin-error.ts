import { KplayError } from '../../model/errors.ts';

/** The Python exception of a plugin. Ansible words its message, and honors a lookup's `errors`, by the exception's class. */
export class PluginError extends KplayError {
  /** The class and its bases, each with its module. */
  readonly classes: readonly string[];
  constructor(classes: readonly string[], message: string) {
    super(classes.some(name => /\.(?:UndefinedError|AnsibleUndefinedVariable)$/.test(name)) ? 'E_UNDEFINED' : 'E_TEMPLATE', message);
    this.classes = classes;
  }
}

export const isPluginError = (error: unknown, name: string): boolean => error instanceof PluginError && error.classes.includes(name);

export const ANSIBLE_ERROR = 'ansible.errors.AnsibleError';
/** A failure that the lookup expected. */
export const LOOKUP_ERROR = 'ansible.errors.AnsibleLookupError';
/** An invalid option, which `errors='ignore'` does not hide. */
export const OPTIONS_ERROR = 'ansible.errors.AnsibleOptionsError';

/** A plugin's TypeError as ansible-core 2.18 reports it for a template. Any other error is returned as it is. */
export const withTypeErrorWording = (error: unknown, template: string): unknown =>
  error instanceof PluginError && error.classes.includes('TypeError')
    ? new KplayError('E_TEMPLATE', `Unexpected templating type error occurred on (${template}): ${error.message}. ${error.message}`)
    : error;
