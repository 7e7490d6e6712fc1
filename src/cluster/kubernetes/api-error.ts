import * as z from 'zod';
import type { HttpResponse } from '../../hosts/http/client.ts';
import { KplayError } from '../../model/errors.ts';
import { parseJson } from '../../model/json.ts';

const status = z.object({
  kind: z.string().optional(),
  status: z.string().optional(),
  code: z.int().optional(),
  message: z.string().default(''),
  reason: z.string().default(''),
  details: z.object({ causes: z.array(z.object({ reason: z.string().default(''), message: z.string().default('') })).nullish() }).nullish(),
});

interface FailedRequest {
  readonly what: string;
  readonly reads: boolean;
  readonly secret: boolean;
}
interface Facts {
  readonly status: number;
  readonly reason?: string | undefined;
  readonly causes?: readonly string[];
  readonly retryAfterMs?: number | undefined;
  readonly detail?: string;
  readonly cause?: unknown;
}
/** Statuses whose messages never quote the object: unauthorized, forbidden, not found, conflict, too many requests. */
const QUOTES_NOTHING: ReadonlySet<number> = new Set([401, 403, 404, 409, 429]);
/** Statuses from a load balancer whose API server is down, or from an overloaded API server; 0 is no answer. */
const TEMPORARY: ReadonlySet<number> = new Set([0, 429, 502, 503, 504]);

/** The API refused a request, or did not answer (status 0: the request may have been carried out). */
export class ApiError extends KplayError {
  readonly status: number;
  /** One word, such as NotFound or Conflict. */
  readonly reason: string;
  /** Machine-readable causes, such as DisruptionBudget. */
  readonly causes: readonly string[];
  /** After this time the server wants a retry. */
  readonly retryAfterMs: number | undefined;

  private constructor(message: string, reads: boolean, { status: code, reason = '', causes = [], retryAfterMs, detail, cause }: Facts) {
    super(reads ? 'E_PROBE' : 'E_ACT', message, { ...(detail !== undefined && { detail }), cause });
    this.status = code;
    this.reason = reason;
    this.causes = causes;
    // In other answers, Retry-After does not mean that the same request can succeed.
    this.retryAfterMs = code === 429 || code >= 500 ? retryAfterMs : undefined;
  }

  /** The failure is transient: the same request may succeed later. */
  get isTemporary(): boolean {
    return TEMPORARY.has(this.status) || this.retryAfterMs !== undefined;
  }

  /** The API server reports that the object does not exist. A load balancer without a backend also returns 404, with another body. */
  get isMissing(): boolean {
    return this.status === 404 && /^\s*($|\{|404 page not found)/.test(this.detail ?? '');
  }

  /** `what` describes the request. https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/status/ */
  static refused({ what, reads, secret }: FailedRequest, { status: code, body, retryAfterMs }: HttpResponse): ApiError {
    // The server's message about an invalid Secret may quote its values.
    if (secret && !QUOTES_NOTHING.has(code))
      return new ApiError(`${what}: the Secret was rejected with HTTP status ${code}`, reads, { status: code, retryAfterMs });
    const said = status.safeParse(parseJson(body)).data;
    const causes = said?.details?.causes ?? [];
    // The budget's name is only in the cause.
    const budgets = causes.filter(({ reason }) => reason === DISRUPTION_BUDGET).map(({ message }) => ` ${message}`);
    const message = said?.message || `HTTP status ${code}${code === 429 ? ', too many requests' : ''}`;
    const facts = { status: code, reason: said?.reason, causes: causes.map(({ reason }) => reason), retryAfterMs, detail: body };
    return new ApiError(`${what}: ${message}${budgets.join('')}`, reads, facts);
  }
  static noAnswer(what: string, server: string, reads: boolean, cause: unknown): ApiError {
    const why = cause instanceof Error ? cause.message : String(cause);
    return new ApiError(`${what}: the API server ${server} is not responding: ${why}`, reads, { status: 0, cause });
  }
}

/** The cause when a disruption budget refuses an eviction. Any other 429 means that the server is overloaded. */
export const DISRUPTION_BUDGET = 'DisruptionBudget';

/** The status of a failure that came with HTTP status 2xx, as from the eviction API; undefined for a success. */
export const failureStatus = (answer: unknown): number | undefined => {
  const said = status.safeParse(answer).data;
  return said?.kind === 'Status' && said.status === 'Failure' ? (said.code ?? 500) : undefined;
};
