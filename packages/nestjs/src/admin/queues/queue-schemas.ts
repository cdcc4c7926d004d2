import { QUEUE_SORTS } from '@holdfast/core/internal/operator';
import { z } from 'zod';
import {
  booleanFlag,
  limitParameter,
  numberParameter,
  optional,
  queueName,
  searchText,
} from '../http/request-schema.js';
import { HISTORY_RANGE_QUERY } from '../monitoring/history-schemas.js';

export const QUEUES_QUERY = HISTORY_RANGE_QUERY.safeExtend({
  search: optional(searchText, 'Only queues with this text in their name, ignoring case.'),
  sort: optional(
    z.enum(QUEUE_SORTS, { error: `must be one of ${QUEUE_SORTS.join(', ')}` }),
    'The order of the queues. Names are sorted from A to Z, and everything else from the worst or largest. ' +
      'Default: `status`, which lists queues with problems first.',
  ),
  reverse: optional(booleanFlag, 'Reverses the order. Default: `false`.'),
  offset: numberParameter(0, Number.MAX_SAFE_INTEGER, 'The number of queues to skip. Default: 0.'),
  limit: limitParameter(),
});

export const QUEUE_VERDICT_QUERY = z.strictObject({ queue: z.string().describe('The name to check.') });

export const PROCESSES_QUERY = z.strictObject({ queue: optional(queueName, 'Only the workers of this queue.') });

// These routes were released without parameters, so they ignore unknown ones.
export const ATTENTION_QUERY = z.object({ queue: optional(queueName, 'Only the problems of this queue.') });
export const EVENTS_QUERY = z.object({
  queues: optional(booleanFlag, 'With `false`, the counts have only the totals, and no queues. Default: `true`.'),
});
export const OVERVIEW_QUERY = EVENTS_QUERY.extend({
  queue: optional(queueName, 'Lists only this queue, even if it is registered but has had no job yet.'),
});
