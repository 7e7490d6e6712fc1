import nunjucks from 'nunjucks';
import { STYLE } from './html-style.ts';
import { TEMPLATE } from './html-template.ts';
import { COUNTERS, type Page } from './html-page.ts';
import { pageOf } from './html-page-builder.ts';
import type { Report, Write } from '../report.ts';
import { recordReport } from './run-record.ts';

/** Writes the whole run as one HTML page when the report is closed. It has no scripts, and needs no other file. */
export const htmlReport = (write: Write): Report =>
  recordReport(write, record => {
    const page = pageOf(record);
    return page && renderPage(page);
  });

/** Everything except the style sheet comes from hosts and files, so it is escaped. */
const renderPage = (page: Page): string => {
  const environment = new nunjucks.Environment(null, { autoescape: true, throwOnUndefined: false, trimBlocks: true, lstripBlocks: true });
  return environment.renderString(TEMPLATE, { ...page, style: STYLE, counters: COUNTERS });
};
