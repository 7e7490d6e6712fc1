import { connection, hosts, privilegeEscalation, vaultPasswords } from '../../app/settings/definitions/hosts.ts';
import { lines, otherOutput } from '../../app/settings/definitions/run.ts';

/** The options of a command that connects to the hosts of an inventory. */
export const HOST_OPTIONS = [hosts, connection, privilegeEscalation, vaultPasswords, lines, otherOutput];
