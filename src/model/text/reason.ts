/** Closing lines in which programs only point elsewhere or summarize. */
const TRAILERS =
  /^(?:tar: (?:Exiting with failure status|Error is not recoverable)|Try ['`"].* --help|See ['"].*(?:--help|status)|See "systemctl|E: Sub-process |sudo: \d+ incorrect password attempt|$)/;

/** The line of a program's output that explains its failure: the last informative one. */
export const failureReason = (messages: string): string => {
  const lines = messages.trim().split(/\r?\n/);
  return (lines.findLast(line => !TRAILERS.test(line.trim())) ?? lines.at(-1) ?? '').trim();
};
