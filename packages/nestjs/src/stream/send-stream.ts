import type { IncomingMessage, ServerResponse } from 'node:http';
import { InvalidArgumentError, type JobId, StoreClosedError, StoreFailedError } from '@holdfast/contract';
import { checkOptions, errorSummary, optionsOf, realTime } from '@holdfast/contract/internal';
import { type Queue, type StreamUpdate } from '@holdfast/core';
import {
  FOR_RESPONSE,
  PROGRESS_RULE,
  type ReaderOptions,
  repeatsEnd,
  takeValuesAsJson,
  toJobError,
} from '@holdfast/core/internal';
import { EscapingLogger } from '../escaping-logger.js';
import { limited } from '../limited-log.js';
import { EventResponse, type FastifyReply, hasClientLeft, rawResponse } from './event-response.js';

type Source = Pick<Queue, 'stream'> & Partial<Pick<Queue, 'name' | 'store'>>;

/** The options of `sendStream`. */
export interface SendStreamOptions {
  /**
   * Adds the job's progress to the updates. A client cannot ask for it.
   * @defaultValue `false`
   */
  readonly progress?: boolean | undefined;
}

interface StreamRequest extends Pick<ReaderOptions, 'after' | 'tail'> {
  readonly isPoll: boolean;
  /** Why the request is invalid. */
  readonly problem?: string;
}

/** A client can repeat a failing request every second, so each queue's lines are limited. */
const logs = new WeakMap<Source, ReturnType<typeof limited>>();

/**
 * Sends a job's stream as server-sent events, each with a `StreamUpdate` as JSON. It returns at once, and resumes from
 * the header `Last-Event-ID` or the query parameter `after`. Check first that the job belongs to the user, because ids
 * can be guessed. See docs/guides/streams.md#the-route.
 *
 * With `tail=N` in the query, a client without a cursor gets only the last N values. With `poll=1`, the response ends
 * once it has the values that are stored now. A client that has already received the job's end gets the status 204.
 *
 * A BigInt is sent as a string. If the stream cannot be decoded, the response has the status 422.
 * @param response Express's response or Fastify's reply, from `@Res()` without `passthrough`.
 * @throws InvalidArgumentError if `response` or `queue` is something else, or an option is invalid
 * @example
 * ```ts
 * @Get(':id/stream')
 * follow(@Param('id') id: string, @Res() response: Response) {
 *   sendStream(response, this.answers, id);
 * }
 * ```
 */
export function sendStream(
  response: ServerResponse | { readonly raw: object; hijack(): unknown },
  queue: Pick<Queue, 'stream'>,
  id: JobId,
  options: SendStreamOptions = {},
): void {
  if (!isResponse(response)) {
    throw new InvalidArgumentError(
      'response',
      "The first argument of sendStream() must be Express's response or Fastify's reply. Inject it with @Res().",
    );
  }
  if (typeof queue?.stream !== 'function') {
    throw new InvalidArgumentError('queue', 'The second argument of sendStream() must be a queue from @InjectQueue().');
  }
  checkOptions(optionsOf('sendStream'), options, { progress: PROGRESS_RULE });
  if (hasClientLeft(response)) return;
  const source: Source = queue;
  const { after, tail, isPoll, problem } = parseRequest(rawResponse(response).req);
  const events = new EventResponse(response, source.store, problem ? 'error' : isPoll ? 'poll' : 'stream');
  const reading = { after, tail, progress: options.progress, signal: events.signal, [FOR_RESPONSE]: { isPoll } };
  // Waits until the route has returned, because an interceptor may then set a header, which throws after a write.
  realTime.setImmediate(() => {
    if (problem) events.end(400, JSON.stringify({ message: problem, error: 'Bad Request', statusCode: 400 }));
    else void respond(events, source, id, reading);
  });
}

function isResponse(value: unknown): value is ServerResponse | FastifyReply {
  const { writeHead, hijack } = Object(value);
  return typeof writeHead === 'function' || typeof hijack === 'function';
}

function parseRequest({ headers, url = '' }: IncomingMessage): StreamRequest {
  const query = new URLSearchParams(url.includes('?') ? url.slice(url.indexOf('?')) : '');
  const tail = query.get('tail');
  if (tail !== null && !/^\d{1,15}$/.test(tail))
    return { isPoll: false, problem: new InvalidArgumentError('tail', tail, 'a whole number of at least 0').message };
  return {
    // The header comes first, because `EventSource` reconnects to its original URL, whose cursor is older.
    after: headers['last-event-id']?.toString() || query.get('after') || undefined,
    tail: tail === null ? undefined : Number(tail),
    isPoll: query.get('poll') === '1',
  };
}

async function respond(events: EventResponse, queue: Source, id: JobId, options: ReaderOptions): Promise<void> {
  if (events.request.method === 'HEAD') return events.end(200);
  if (events.isPreempted) {
    const advice = 'Pass the object from @Res() without passthrough, and do not send anything else.';
    return logError(queue, id, `was not sent, because other code has ended the response. ${advice}`);
  }
  try {
    if (!events.signal.aborted) await forward(events, queue, id, options);
    events.end();
  } catch (error) {
    if (events.signal.aborted || error instanceof StoreClosedError) return events.end();
    logError(queue, id, 'could not be read', error);
    // The status is not 500, because a client that survives a deployment retries after any 5xx. If the status has
    // already been sent, the client reconnects, and that request fails before its first event.
    events.end(error instanceof StoreFailedError ? undefined : 422);
  }
}

async function forward(events: EventResponse, queue: Source, id: JobId, options: ReaderOptions): Promise<void> {
  let isIncomplete = false;
  const isSerializable = (value: unknown): boolean => {
    try {
      toJson(value);
      return true;
    } catch (error) {
      logError(queue, id, 'has a value that cannot be sent as JSON, and is left out', error);
      isIncomplete = true;
      return false;
    }
  };
  const valuesOf = (update: StreamUpdate): Buffer => {
    try {
      return takeValuesAsJson(update, toJson);
    } catch {
      return Buffer.from(toJson(update.values.filter(isSerializable)));
    }
  };
  for await (const update of queue.stream(id, options)) {
    if (!events.hasBegun && repeatsEnd(options.after ?? '', update)) return events.end(204);
    if (update.reset) isIncomplete = false;
    const values = valuesOf(update);
    const rest = toJson({ ...update, values: undefined, incomplete: isIncomplete || update.incomplete });
    await events.send(update.cursor, [Buffer.from('{"values":'), values, Buffer.from(`,${rest.slice(1)}`)]);
  }
}

/** JSON escapes line breaks, so a value cannot end its event or begin another. */
function toJson(value: unknown): string {
  return JSON.stringify(value, (_key, part) => (typeof part === 'bigint' ? String(part) : part));
}

function logError(queue: Source, id: JobId, problem: string, error?: unknown): void {
  const logger = new EscapingLogger(queue.name === undefined ? 'Holdfast' : `Holdfast ${queue.name}`);
  const log = logs.get(queue) ?? limited((line, ...stack) => logger.error(line, ...stack));
  logs.set(queue, log);
  const line = `The stream of job ${id} ${problem}`;
  const cause = error === undefined ? undefined : toJobError(error);
  const detail = cause === undefined ? '' : `: ${cause.class}: ${errorSummary(cause.message)}`;
  log(line, line + detail, ...(cause?.stack === undefined ? [] : [cause.stack]));
}
