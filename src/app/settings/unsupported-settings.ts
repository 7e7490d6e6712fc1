/** An Ansible setting that would change a run's behavior and that kplay does not support. */
export interface Unsupported {
  /** The section and key in ansible.cfg, and the environment variable. */
  readonly ansible: readonly [section: string, name: string, variable: string];
  /** The accepted values, in lower case. In a comma-separated list, each item must be one of them. */
  readonly harmless: readonly string[];
  /** kplay refuses to run, because it would not do what the setting asks for. Otherwise it warns and ignores the setting. */
  readonly refused: boolean;
  readonly docs: string;
}
const YES: readonly string[] = ['yes', 'true', 'on', 'y', 't', '1'];
const NO: readonly string[] = ['no', 'false', 'off', 'n', 'f', '0'];
type Row = readonly [section: string, name: string, variable: string, harmless: readonly string[], docs: string];

const REFUSED: readonly Row[] = [
  ['defaults', 'precedence', 'ANSIBLE_PRECEDENCE', [], 'the precedence of group variables is fixed'],
  [
    'defaults',
    'jinja2_extensions',
    'ANSIBLE_JINJA2_EXTENSIONS',
    ['[]', 'jinja2.ext.do', 'jinja2.ext.loopcontrols'],
    'only `jinja2.ext.do` and `jinja2.ext.loopcontrols` are supported',
  ],
  ['defaults', 'yaml_valid_extensions', 'ANSIBLE_YAML_FILENAME_EXT', [], 'YAML files end in .yml, .yaml or .json'],
];
const WITHOUT_EFFECT: readonly Row[] = [
  [
    'defaults',
    'strategy',
    'ANSIBLE_STRATEGY',
    ['linear', 'free', 'host_pinned'].flatMap(name => [name, `ansible.builtin.${name}`, `mitogen_${name}`]),
    'unknown strategies run as `linear`',
  ],
  [
    'defaults',
    'invalid_task_attribute_failed',
    'ANSIBLE_INVALID_TASK_ATTRIBUTE_FAILED',
    YES,
    'an unknown task keyword is always an error, because it may be a typo',
  ],
  [
    'defaults',
    'string_conversion_action',
    'ANSIBLE_STRING_CONVERSION_ACTION',
    ['warn', 'ignore'],
    'modules always accept numbers for string arguments',
  ],
  ['defaults', 'allow_unsafe_lookups', '', NO, 'lookup results are never evaluated as templates'],
  ...'force timeout agent force_basic_auth follow_redirects use_gssapi use_netrc unix_socket ca_path unredirected_headers ciphers'
    .split(' ')
    .map((name): Row => [
      'url_lookup',
      name,
      '',
      [],
      `set the variable \`ansible_lookup_url_${name.replace('unredirected', 'unredir')}\` instead`,
    ]),
  ['defaults', 'poll_interval', 'ANSIBLE_POLL_INTERVAL', ['15'], '`poll` is 15 seconds unless the task sets it'],
  ['defaults', 'executable', 'ANSIBLE_EXECUTABLE', ['/bin/sh'], 'the shell is /bin/sh unless `ansible_shell_executable` names another'],
];

const rows = (settings: readonly Row[], refused: boolean): readonly Unsupported[] =>
  settings.map(([section, name, variable, harmless, docs]) => ({ ansible: [section, name, variable], harmless, refused, docs }));
export const UNSUPPORTED: readonly Unsupported[] = [...rows(REFUSED, true), ...rows(WITHOUT_EFFECT, false)];
