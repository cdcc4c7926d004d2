import { QUEUE_SORTS } from '@holdfast/core/internal/operator';
import { z } from 'zod';
import { booleanFlag, DEAD_GROUPS_QUERY, digits, PAGE_QUERY } from '../http/request-schema.js';
import { RANGE_QUERY } from '../monitoring/history-schemas.js';

const { queue, text: search } = DEAD_GROUPS_QUERY.shape;

export const QUEUES_QUERY = RANGE_QUERY.safeExtend({
  search,
  sort: z.enum(QUEUE_SORTS, { error: `must be one of ${QUEUE_SORTS.join(', ')}` }).exactOptional(),
  reverse: booleanFlag.exactOptional(),
  offset: digits(0, Number.MAX_SAFE_INTEGER).exactOptional(),
  limit: PAGE_QUERY.shape.limit,
});

export const PROCESSES_QUERY = z.strictObject({ queue });

// These routes were released without parameters, so they ignore unknown ones.
export const ATTENTION_QUERY = z.object({ queue });
export const EVENTS_QUERY = z.object({ queues: booleanFlag.exactOptional() });
export const OVERVIEW_QUERY = EVENTS_QUERY.extend({ queue });
