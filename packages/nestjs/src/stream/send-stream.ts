import type { IncomingMessage, ServerResponse } from 'node:http';
import { InvalidArgumentError, type JobId, StoreClosedError, StoreFailedError } from '@holdfast/contract';
import { errorSummary, realTime } from '@holdfast/contract/internal';
import { type Queue, type StreamUpdate } from '@holdfast/core';
import { toJobError } from '@holdfast/core/internal';
import { EscapingLogger } from '../escaping-logger.js';
import { limited } from '../limited-log.js';
import { EventResponse, type FastifyReply, hasClientLeft } from './event-response.js';

type Source = Pick<Queue, 'stream'> & Partial<Pick<Queue, 'name' | 'store'>>;

/** A client can repeat a failing request every second, so each queue's lines are limited. */
const logs = new WeakMap<Source, ReturnType<typeof limited>>();

/**
 * Sends a job's stream as server-sent events, each with a `StreamUpdate` as JSON. It returns at once, and resumes from
 * the header `Last-Event-ID` or the query parameter `after`. Check first that the job belongs to the user, because ids
 * can be guessed. See docs/guides/streams.md#the-route.
 *
 * A BigInt is sent as a string. If the stream cannot be decoded, the response has the status 422.
 * @param response Express's response or Fastify's reply, from `@Res()` without `passthrough`.
 * @throws InvalidArgumentError if `response` or `queue` is something else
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
  if (hasClientLeft(response)) return;
  const source: Source = queue;
  const events = new EventResponse(response, source.store);
  // Waits until the route has returned, because an interceptor may then set a header, which throws after a write.
  realTime.setImmediate(() => void respond(events, source, id));
}

function isResponse(value: unknown): value is ServerResponse | FastifyReply {
  const { writeHead, hijack } = Object(value);
  return typeof writeHead === 'function' || typeof hijack === 'function';
}

async function respond(events: EventResponse, queue: Source, id: JobId): Promise<void> {
  if (events.request.method === 'HEAD') return events.end();
  if (events.isPreempted) {
    const advice = 'Pass the object from @Res() without passthrough, and do not send anything else.';
    return logError(queue, id, `was not sent, because other code has ended the response. ${advice}`);
  }
  try {
    if (!events.signal.aborted) await forward(events, queue, id);
  } catch (error) {
    if (!events.signal.aborted && !(error instanceof StoreClosedError)) {
      logError(queue, id, 'could not be read', error);
      if (!(error instanceof StoreFailedError)) events.reject();
    }
  }
  events.end();
}

async function forward(events: EventResponse, queue: Source, id: JobId): Promise<void> {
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
  const dataOf = (update: StreamUpdate): string => toJson(isIncomplete ? { ...update, incomplete: true } : update);
  const after = cursorOf(events.request);
  for await (const update of queue.stream(id, { ...(after && { after }), signal: events.signal })) {
    if (update.reset) isIncomplete = false;
    let data: string;
    try {
      data = dataOf(update);
    } catch {
      data = dataOf({ ...update, values: update.values.filter(isSerializable) });
    }
    await events.send(update.cursor, data);
  }
}

/** The header comes first, because `EventSource` reconnects to its original URL, whose cursor is older. */
function cursorOf({ headers, url = '' }: IncomingMessage): string | null {
  const query = url.includes('?') ? url.slice(url.indexOf('?')) : '';
  return headers['last-event-id']?.toString() || new URLSearchParams(query).get('after');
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
