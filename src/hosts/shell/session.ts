import { APPLY_ENVIRONMENT } from './environment.ts';

/**
 * Shell text that goes before the words of one of the user's programs, in a subshell. The program gets the task's environment, and leads a session of its
 * own. So it can be ended together with all that it started, and nothing it does reaches our shell. `_kv` is where the remote shell found setsid.
 */
export const EXEC_IN_SESSION = `kplay_exec() { set -- \${kplay_session-\${_kv-setsid}} "$@"; ${APPLY_ENVIRONMENT}; exec "$@"; }; kplay_exec`;
/** Put before a script whose programs should stay in the current session, because that is ended as a whole. */
export const STAY_IN_JOB_SESSION = 'kplay_session=';
