/** Exit codes of kplay, which docs/reference/exit-codes.md explains. They are ansible-playbook's, except for 3, 6, 130 and 141. */
export const EXIT = {
  error: 1,
  hostFailed: 2,
  wrongCommandLine: 2,
  repaired: 3,
  unreachable: 4,
  doesNotParse: 4,
  wrongSetting: 5,
  /** kplay declined to make a change. */
  refused: 6,
  interrupted: 130,
  /** The code of a program that was ended by SIGPIPE. */
  outputNotRead: 141,
} as const;
