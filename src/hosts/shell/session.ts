/**
 * Shell text that starts a program as the leader of a session of its own. So it can be ended together with all that it started, and nothing it does
 * reaches our shell. `_kv` is where the remote shell found setsid, whatever PATH a task's environment has.
 */
export const EXEC_IN_SESSION = 'exec ${kplay_session-${_kv-setsid}}';
/** Put before a script whose programs should stay in the current session, because that is ended as a whole. */
export const STAY_IN_JOB_SESSION = 'kplay_session=';
/** Restores the PATH that kplay's own programs are found on. */
export const RESTORE_PATH = 'PATH=${_kq-$PATH}';
