import { EVENT_KINDS } from '@holdfast/core/internal/operator';
import { z } from 'zod';
import { booleanFlag, LATENCY_QUERY, queueName } from '../http/request-schema.js';

const time = LATENCY_QUERY.shape.fromMs;

export const RANGE_QUERY = z
  .strictObject({ fromMs: time, toMs: time })
  .refine(({ fromMs = 0, toMs = fromMs }) => fromMs <= toMs, { path: ['toMs'], error: 'must not be before fromMs' });

/** The route was released without parameters, and ignored any that it got. */
export const LEASES_QUERY = RANGE_QUERY.strip();

const QUEUE_RANGE_QUERY = RANGE_QUERY.safeExtend({ queue: queueName.exactOptional() });
export const HISTORY_QUERY = QUEUE_RANGE_QUERY.safeExtend({ queues: booleanFlag.exactOptional() });

const KINDS_ERROR = { error: `must be a comma-separated list of ${EVENT_KINDS.join(', ')}` };

export const HISTORY_EVENTS_QUERY = QUEUE_RANGE_QUERY.safeExtend({
  kind: z
    .string(KINDS_ERROR)
    .refine((list) => list.split(',').every((word) => EVENT_KINDS.some((kind) => kind === word)), KINDS_ERROR)
    .transform((list) => EVENT_KINDS.filter((kind) => list.split(',').includes(kind)))
    .exactOptional(),
});

export const LATENCY_RANGE_QUERY = RANGE_QUERY.safeExtend(LATENCY_QUERY.shape);
