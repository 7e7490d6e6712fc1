import { basename } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { type WebhookPayload, WebhookPayloadBuilder, metricsText } from '../report/published/webhook-payload.ts';
import type { Write } from '../report/report.ts';
import { EXIT } from '../exit-codes.ts';
import { exitCodeOf } from '../errors.ts';
import type { jobReports } from '../settings/definitions/reports.ts';
import type { ValuesOf } from '../settings/option.ts';
import { useProxy } from '../proxy.ts';
import type { System } from '../system.ts';
import { reportFileWriter } from '../output/report-file.ts';
import { controllerIdentity } from '../run/origin.ts';
import { type Listener, stoppedBy } from '../output/published-reports.ts';
import { postJson, readWebhookUrl } from './webhook.ts';

/** node-exporter is another user. */
const FOR_EVERYBODY = 0o644;
/** The ends that `--webhook-on` keeps quiet about. */
const UNTOLD: Readonly<Record<string, readonly WebhookPayload['status'][]>> = { change: ['converged'], failure: ['converged', 'repaired'] };

/** Does the job, and tells the textfile and the webhook how it ended, whatever ended it. Neither has a say in the exit code once the job has begun. */
export const withNotifications = async (
  playbooks: readonly string[],
  { textfile, webhookFile, webhookOn = 'end' }: ValuesOf<typeof jobReports.options>,
  system: System,
  job: (listener: Listener) => Promise<number>,
): Promise<number> => {
  const warn = (message: string): void => void system.stderr.write(`[WARNING]: ${message}\n`);
  const [builder, started] = [new WebhookPayloadBuilder(), new Date().toISOString()];
  let writeMetrics: Write | undefined;
  let url: URL | undefined;
  let exitCode: number = EXIT.error;
  try {
    // Each of them is told if the other is wrong.
    try {
      if (textfile !== undefined) writeMetrics = reportFileWriter(textfile, warn, FOR_EVERYBODY);
    } finally {
      if (webhookFile !== undefined) url = readWebhookUrl(webhookFile);
    }
    exitCode = await job(builder);
    return exitCode;
  } catch (error) {
    if (error instanceof KplayError) exitCode = exitCodeOf(error);
    builder.handle(stoppedBy(error));
    throw error;
  } finally {
    const ended = new Date().toISOString();
    const ending = builder.ending({ exitCode, playbooks, ...controllerIdentity(), version: system.version, started, ended });
    writeMetrics?.(metricsText(ending, basename(textfile!, '.prom')));
    if (url && !UNTOLD[webhookOn]?.includes(ending.status)) {
      useProxy(system);
      const why = await postJson(url, ending);
      if (why !== undefined) warn(`the webhook in ${webhookFile} failed: ${why}`);
    }
  }
};
