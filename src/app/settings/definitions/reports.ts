import { group } from '../option.ts';
import * as type from '../value-types.ts';
import { otherOutput } from './output.ts';

export const testResults = group(
  {
    junit: { type: type.path, flag: '--junit <file>', help: 'write a JUnit XML report, for CI' },
  },
  'Output:',
);

/** `kplay converge`. */
export const jobReports = group(
  {
    report: otherOutput.options.report,
    ...testResults.options,
    textfile: {
      type: type.path,
      flag: '--textfile <file>',
      help: "write the result as Prometheus metrics, for node-exporter's textfile collector",
    },
    webhookFile: { type: type.path, flag: '--webhook-file <file>', help: 'POST the result as JSON to the URL in this file' },
    webhookOn: {
      type: type.oneOf(['end', 'change', 'failure']),
      flag: '--webhook-on <when>',
      help: 'call the webhook after every run (end), unless there was no drift (change), or only on failure',
      flagDefault: 'end',
    },
  },
  'Reports and notifications (docs/guides/reports.md):',
);
