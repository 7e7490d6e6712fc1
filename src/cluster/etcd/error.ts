import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { parseJson } from '../../model/json.ts';

/** grpc-gateway's error; `code` is gRPC's: https://grpc.io/docs/guides/status-codes/ */
const errorBody = z.object({ error: z.string().default(''), message: z.string().default(''), code: z.number().default(0) });

/** A member rejected a request, or did not respond (status 0: the request may have been applied). */
export class EtcdError extends KplayError {
  readonly status: number;
  /** The request may succeed later: the learner is not in sync yet, or the members have been connected for less than five seconds. */
  readonly isTooEarly: boolean;

  private constructor(message: string, status: number, facts: { detail?: string; cause?: unknown }) {
    super('E_ACT', message, facts);
    this.status = status;
    this.isTooEarly = /in sync with leader|unhealthy cluster/.test(message);
  }

  static refused(what: string, status: number, body: string): EtcdError {
    const said = errorBody.safeParse(parseJson(body)).data;
    return new EtcdError(`${what}: ${said?.message || said?.error || `HTTP status ${status}`}`, status, { detail: body });
  }
  static noAnswer(what: string, url: string, cause: unknown): EtcdError {
    const why = cause instanceof Error ? cause.message : String(cause);
    return new EtcdError(`${what}: etcd at ${url} is not responding: ${why}`, 0, { cause });
  }
}
