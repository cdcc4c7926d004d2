import { STORE_LIMITS } from '@holdfast/contract/rules';
import { z } from 'zod';
import {
  allowNewQueue,
  amount,
  BODY_ERROR,
  flag,
  groupKey,
  integer,
  PAGE_QUERY,
  QUEUE_PAUSE_BODY,
  QUEUE_RESUME_BODY,
  queueName,
  reason,
  text,
} from '../http/request-schema.js';

const limiterName = text(STORE_LIMITS.limiterNameBytesMax);
const queue = z.strictObject({ kind: z.literal('queue'), queue: queueName });
const groups = z.strictObject({ kind: z.literal('groups'), queue: queueName });
const group = z.strictObject({ kind: z.literal('group'), queue: queueName, group: groupKey });
const limiter = z.strictObject({ kind: z.literal('limiter'), limiter: limiterName });

const rate = z.strictObject(
  {
    max: amount,
    perMs: integer(1, STORE_LIMITS.delayMsMax),
    spread: z.boolean({ error: 'must be a boolean' }).exactOptional(),
  },
  { error: 'must be an object with max and perMs, or null' },
);

const limits = z.strictObject(
  {
    concurrency: amount.nullable().exactOptional(),
    rate: rate.nullable().exactOptional(),
    weight: integer(1, STORE_LIMITS.groupWeightMax).exactOptional(),
  },
  { error: 'must be an object with concurrency, rate or weight, or null to clear the override' },
);

export const LIMITS_QUERY = z.strictObject({ queue: queueName });

export const SET_LIMITS_BODY = z.strictObject(
  {
    target: z.discriminatedUnion('kind', [queue, groups, group, limiter], {
      error: 'must name a target of the kind queue, groups, group or limiter',
    }),
    limits: limits.nullable(),
    allowNewQueue,
    allowNewGroup: allowNewQueue,
    reason: reason.exactOptional(),
  },
  BODY_ERROR,
);

export const CLEAR_HOLD_BODY = z.strictObject(
  {
    scope: z.discriminatedUnion('kind', [queue, group, limiter.extend({ group: groupKey.exactOptional() })], {
      error: 'must name a scope of the kind queue, group or limiter',
    }),
    reason: reason.exactOptional(),
  },
  BODY_ERROR,
);

export const GROUPS_QUERY = z.strictObject({
  queue: queueName,
  prefix: groupKey.exactOptional(),
  heldByDeadJob: flag.exactOptional(),
  limit: PAGE_QUERY.shape.limit,
});

export const GROUP_PAUSE_BODY = QUEUE_PAUSE_BODY.safeExtend({ group: groupKey, allowNewGroup: allowNewQueue });
export const GROUP_RESUME_BODY = QUEUE_RESUME_BODY.safeExtend({ group: groupKey });
