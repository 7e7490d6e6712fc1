/** Lines in which programs point elsewhere or sum up what they have said before. */
const AFTERWORDS =
  /^(?:tar: (?:Exiting with failure status|Error is not recoverable)|Try ['`"].* --help|See ['"].*(?:--help|status)|See "systemctl|E: Sub-process |sudo: \d+ incorrect password attempt|$)/;

/** The line of a program's messages that says why it failed: the last one that says something new. */
export const failureReason = (messages: string): string => {
  const lines = messages.trim().split(/\r?\n/);
  return (lines.findLast(line => !AFTERWORDS.test(line.trim())) ?? lines.at(-1) ?? '').trim();
};
