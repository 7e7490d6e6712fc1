import { group } from '../option.ts';
import * as type from '../value-types.ts';
import { otherOutput } from './run.ts';

export const testResults = group({
  junit: { type: type.path, flag: '--junit <file>', help: 'write the run as JUnit XML, for CI (docs/guides/reports.md)' },
});

/** `kplay converge`. */
export const jobReports = group(
  {
    report: otherOutput.options.report,
    ...testResults.options,
    textfile: { type: type.path, flag: '--textfile <file>', help: 'write how it ended as metrics for node-exporter' },
    webhookFile: { type: type.path, flag: '--webhook-file <file>', help: 'post how it ended as JSON to the URL that is in this file' },
    webhookOn: {
      type: type.oneOf(['end', 'change', 'failure']),
      flag: '--webhook-on <when>',
      help: 'at every end, unless there was nothing to do, or only if it went wrong',
      flagDefault: 'end',
    },
  },
  'For others to read:',
);
