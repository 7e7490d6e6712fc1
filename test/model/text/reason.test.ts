import { expect, test } from 'vitest';
import { failureReason } from '../../../src/model/text/reason.ts';

test.for<[messages: string, reason: string]>([
  ['one line\n', 'one line'],
  ['first\nthe reason\n\n', 'the reason'],
  [
    'tar: a: Cannot open: No space left on device\ntar: Exiting with failure status due to previous errors',
    'tar: a: Cannot open: No space left on device',
  ],
  ["docker: Error response from daemon: Conflict.\r\nSee 'docker run --help'.\r\n", 'docker: Error response from daemon: Conflict.'],
  ["cp: unrecognized option '--x'\nTry 'cp --help' for more information.", "cp: unrecognized option '--x'"],
  ['Failed to start a.service: Unit a.service not found.', 'Failed to start a.service: Unit a.service not found.'],
  [
    'Job for a.service failed because the control process exited with error code.\nSee "systemctl status a.service" and "journalctl -xeu a.service" for details.',
    'Job for a.service failed because the control process exited with error code.',
  ],
  ['sudo: a password is required\n', 'sudo: a password is required'],
  ['Sorry, try again.\nsudo: 1 incorrect password attempt\n', 'Sorry, try again.'],
  ["See 'docker run --help'.", "See 'docker run --help'."],
  ['', ''],
])('%j says %j', ([messages, reason]) => {
  expect(failureReason(messages)).toBe(reason);
});
