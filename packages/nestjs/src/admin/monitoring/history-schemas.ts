import { EVENT_KINDS } from '@holdfast/core/internal/operator';
import { z } from 'zod';
import { booleanFlag, LATENCY_QUERY, optional, queueName, timeParameter } from '../http/request-schema.js';

/** The arguments describe `fromMs` and `toMs`. */
export function rangeQuery(from: string, to: string) {
  return z
    .strictObject({ fromMs: timeParameter(from), toMs: timeParameter(to) })
    .refine(({ fromMs = 0, toMs = fromMs }) => fromMs <= toMs, { path: ['toMs'], error: 'must not be before fromMs' });
}

/** The route was released without parameters, and ignored any that it got. */
export const LEASES_QUERY = rangeQuery(
  'Omits the expiries before this time.',
  'Omits the expiries after this time.',
).strip();

export const HISTORY_RANGE_QUERY = rangeQuery(
  'The start of the history. Default: an hour before `toMs`.',
  'The end of the history, which is excluded. Default: now.',
);

export const HISTORY_QUERY = HISTORY_RANGE_QUERY.safeExtend({
  queue: optional(queueName, 'Returns the history of this queue and of its job names. Default: all queues together.'),
  queues: optional(booleanFlag, 'With `false`, the list `queues` in the response is empty. Default: `true`.'),
});

const KINDS_ERROR = { error: `must be a comma-separated list of ${EVENT_KINDS.join(', ')}` };

export const HISTORY_EVENTS_QUERY = rangeQuery(
  'Omits the events before this time.',
  'Omits the events after this time.',
).safeExtend({
  queue: optional(queueName, 'Omits the events of other queues. Events that name no queue are still listed.'),
  kind: optional(
    z
      .string(KINDS_ERROR)
      .refine((list) => list.split(',').every((word) => EVENT_KINDS.some((kind) => kind === word)), KINDS_ERROR)
      .transform((list) => EVENT_KINDS.filter((kind) => list.split(',').includes(kind))),
    `The kinds of event to list, separated by commas. Default: all, which are ${EVENT_KINDS.join(', ')}.`,
  ),
});

export const LATENCY_RANGE_QUERY = rangeQuery(
  'Only intervals that begin at or after this time.',
  'Only intervals that begin before this time. With it, `sync` can have longer intervals than `stepMs`.',
).safeExtend(LATENCY_QUERY.shape);
