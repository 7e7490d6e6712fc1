/** A setting of Ansible that would change what a run does, and that kplay has not. */
export interface Unsupported {
  /** Section and name in ansible.cfg, and the variable of the environment. */
  readonly ansible: readonly [section: string, name: string, variable: string];
  /** Values that change nothing, in lower case; of a list with commas, each must be one. */
  readonly harmless: readonly string[];
  /** It would do something else than was asked for: nothing is done at all. Otherwise it is told, and has no effect. */
  readonly refused: boolean;
  readonly docs: string;
}
const YES: readonly string[] = ['yes', 'true', 'on', 'y', 't', '1'];
const NO: readonly string[] = ['no', 'false', 'off', 'n', 'f', '0'];
type Row = readonly [section: string, name: string, variable: string, harmless: readonly string[], docs: string];

const REFUSED: readonly Row[] = [
  ['defaults', 'precedence', 'ANSIBLE_PRECEDENCE', [], 'the precedence of group variables is fixed'],
  ['defaults', 'jinja2_extensions', 'ANSIBLE_JINJA2_EXTENSIONS', ['[]', 'jinja2.ext.do', 'jinja2.ext.loopcontrols'], 'any other extension'],
  ['defaults', 'yaml_valid_extensions', 'ANSIBLE_YAML_FILENAME_EXT', [], 'YAML files end in .yml, .yaml or .json'],
];
const WITHOUT_EFFECT: readonly Row[] = [
  [
    'defaults',
    'strategy',
    'ANSIBLE_STRATEGY',
    ['linear', 'free', 'host_pinned'].flatMap(name => [name, `ansible.builtin.${name}`, `mitogen_${name}`]),
    'any other is `linear`',
  ],
  [
    'defaults',
    'invalid_task_attribute_failed',
    'ANSIBLE_INVALID_TASK_ATTRIBUTE_FAILED',
    YES,
    'a keyword that tasks do not have is an error: it may be a misspelt one',
  ],
  [
    'defaults',
    'string_conversion_action',
    'ANSIBLE_STRING_CONVERSION_ACTION',
    ['warn', 'ignore'],
    'modules take numbers where text is wanted',
  ],
  ['defaults', 'allow_unsafe_lookups', '', NO, 'what a lookup returns is never run as a template'],
  ['defaults', 'poll_interval', 'ANSIBLE_POLL_INTERVAL', ['15'], '`poll` is 15 seconds unless a task says more'],
  ['defaults', 'executable', 'ANSIBLE_EXECUTABLE', ['/bin/sh'], 'the shell is /bin/sh'],
  ['privilege_escalation', 'become_exe', 'ANSIBLE_BECOME_EXE', ['sudo'], 'sudo and su are looked up in PATH'],
];

const rows = (settings: readonly Row[], refused: boolean): readonly Unsupported[] =>
  settings.map(([section, name, variable, harmless, docs]) => ({ ansible: [section, name, variable], harmless, refused, docs }));
export const UNSUPPORTED: readonly Unsupported[] = [...rows(REFUSED, true), ...rows(WITHOUT_EFFECT, false)];
