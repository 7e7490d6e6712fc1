import { group } from '../option.ts';
import * as type from '../value-types.ts';

const verbosity = {
  type: type.times,
  flag: '-v, --verbose',
  help: 'print task results; -vv adds file and line, -vvv prints everything',
  ansible: ['defaults', 'verbosity', 'ANSIBLE_VERBOSITY'],
  docs: 'verbosity level, added to the number of `-v` flags',
  default: 0,
} as const;

/** For commands that run nothing. */
export const verbose = group({ verbosity: { ...verbosity, help: 'print more details' } });

export const lines = group(
  {
    verbosity,
    diff: {
      type: type.yesNo,
      flag: '-D, --diff',
      help: 'show diffs of changed files and settings',
      ansible: ['diff', 'always', 'ANSIBLE_DIFF_ALWAYS'],
      default: false,
    },
    customStats: {
      type: type.yesNo,
      ansible: ['defaults', 'show_custom_stats', 'ANSIBLE_SHOW_CUSTOM_STATS'],
      docs: 'print the values of `set_stats` below the recap',
      default: false,
    },
    color: { type: type.yesNo, flag: '--no-color', help: 'disable colors, like NO_COLOR' },
    noColor: { type: type.yesNo, ansible: ['defaults', 'nocolor', 'ANSIBLE_NOCOLOR'], docs: 'disable colors' },
    forceColor: {
      type: type.yesNo,
      ansible: ['defaults', 'force_color', 'ANSIBLE_FORCE_COLOR'],
      docs: 'use colors even if the output is not a terminal',
    },
  },
  'Output:',
);
export const otherOutput = group(
  {
    json: { type: type.yesNo, flag: '--json', help: 'print events as newline-delimited JSON (docs/reference/events.md)', default: false },
    report: { type: type.path, flag: '--report <file>', help: 'write a single-file HTML report' },
    profile: {
      type: type.yesNo,
      flag: '--profile',
      help: 'print a timing breakdown at the end',
      default: false,
    },
  },
  'Output:',
);

/** `kplay runs show`. */
export const runView = group({
  verbosity,
  color: lines.options.color,
  json: otherOutput.options.json,
  report: otherOutput.options.report,
  open: { type: type.yesNo, flag: '--open', help: 'open the HTML report in a browser' },
});
