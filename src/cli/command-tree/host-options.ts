import { hosts, vaultPasswords } from '../../app/settings/definitions/hosts.ts';
import { connection, privilegeEscalation } from '../../app/settings/definitions/connection.ts';
import { lines, otherOutput } from '../../app/settings/definitions/output.ts';

/** The options of a command that connects to the hosts of an inventory. */
export const HOST_OPTIONS = [hosts, connection, privilegeEscalation, vaultPasswords, lines, otherOutput];
