/** Exit codes of kplay, which docs/reference/exit-codes.md explains. They are ansible-playbook's, except for 3, 6, 130 and 141. */
export const EXIT = {
  error: 1,
  hostFailed: 2,
  wrongCommandLine: 2,
  repaired: 3,
  unreachable: 4,
  doesNotParse: 4,
  wrongSetting: 5,
  /** Something would have been changed and was not, on purpose. */
  refused: 6,
  interrupted: 130,
  /** As of a program that SIGPIPE ended. */
  outputNotRead: 141,
} as const;
