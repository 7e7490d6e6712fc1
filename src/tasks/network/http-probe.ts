import { randomUUID } from 'node:crypto';
import { KplayError } from '../../model/errors.ts';
import { HTTP_PROBE, type ProbeKind } from '../../model/probe.ts';
import type { HttpRequest } from './http-request.ts';
import type { HttpResponse } from './http-response.ts';
import { httpScript, parseResponse } from './http.ts';

/** One request for each subject, which is that request as JSON. */
export const httpProbe: ProbeKind<HttpResponse> = {
  name: HTTP_PROBE,
  looksAt: 'outside',
  script: subjects => {
    const boundary = randomUUID();
    const asks = subjects.map(subject => `(\n${httpScript(JSON.parse(subject) as HttpRequest, 'cat "$d/b"')}\n)\necho ${boundary}`);
    return `echo ${boundary}\n${asks.join('\n')}`;
  },
  parse(stdout, subjects) {
    const boundary = stdout.subarray(0, stdout.indexOf('\n') + 1);
    let from = boundary.length;
    return subjects.map((): HttpResponse | Error => {
      const end = stdout.indexOf(boundary, from);
      const answer = stdout.subarray(from, end);
      from = end + boundary.length;
      return end < 0 ? new KplayError('E_PROBE', 'cannot send the HTTP request') : parseResponse(answer);
    });
  },
};
