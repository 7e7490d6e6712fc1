import { described, MAPPING, only, ref, type Schema, type Schemas, tolerating, VALUES } from './values.ts';
import { clusterProperties } from './variables.ts';

/** The connection variables that the engine reads. */
const CONNECTION_VARIABLES = {
  ansible_host: { description: 'The name or address to connect to.' },
  ansible_port: described('The port to connect to.', ref('number')),
  ansible_user: { description: 'The user to log in as.' },
  ansible_password: { description: 'The password to log in with; keep it in a vault.' },
  ansible_ssh_private_key_file: { description: 'The key to log in with.' },
  ansible_ssh_common_args: { description: 'Arguments of ssh, such as a ProxyJump.' },
  ansible_connection: { description: 'The connection type, such as `ssh` or `local`.' },
  ansible_become: described('Run tasks as another user.', ref('boolean')),
  ansible_become_user: { description: 'The user to become; root by default.' },
  ansible_become_method: { description: 'The privilege escalation method: `sudo` or `su`.' },
  ansible_become_password: { description: 'The sudo or su password; keep it in a vault.' },
};

/** The variables that an editor offers for a host or a group. */
export const knownVariables = (): Schemas => ({ ...CONNECTION_VARIABLES, ...clusterProperties() });

/** A single name is accepted instead of a mapping. */
const NAMES = ['object', 'string', 'null'];

/** A YAML inventory. Anything that kplay would skip is flagged. */
export const inventorySchema = (): Schema => ({
  type: ['object', 'null'],
  // An inventory plugin's configuration file has that plugin's own keys.
  if: { required: ['plugin'], properties: { plugin: { type: 'string' } } },
  else: { properties: { all: described('The group of all hosts.', ref('group')) }, additionalProperties: ref('group') },
  definitions: {
    ...VALUES,
    group: only({
      hosts: {
        description: 'Its hosts by name or range, such as `web[01:20]`, each with its variables.',
        type: NAMES,
        additionalProperties: ref('host'),
      },
      children: { description: 'Groups whose hosts belong to this one too.', type: NAMES, additionalProperties: ref('group') },
      vars: { description: 'Variables of all its hosts.', type: NAMES, properties: knownVariables() },
    }),
    host: tolerating({ enum: ['', false, 0, []] }, { ...MAPPING, properties: knownVariables() }),
  },
});
