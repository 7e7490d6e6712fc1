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

/** node-exporter runs as another user. */
const WORLD_READABLE = 0o644;
/** The results that are not posted, by value of `--webhook-on`. */
const NOT_POSTED: Readonly<Record<string, readonly WebhookPayload['status'][]>> = {
  change: ['converged'],
  failure: ['converged', 'repaired'],
};

/**
 * Runs the job and reports its result to the textfile and the webhook, even after an error. Once the job has started, a failure to report
 * does not affect the exit code.
 */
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
    // If one of the two is misconfigured, the other still reports that.
    try {
      if (textfile !== undefined) writeMetrics = reportFileWriter(textfile, warn, WORLD_READABLE);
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
    if (url && !NOT_POSTED[webhookOn]?.includes(ending.status)) {
      useProxy(system);
      const why = await postJson(url, ending);
      if (why !== undefined) warn(`the webhook in ${webhookFile} failed: ${why}`);
    }
  }
};
