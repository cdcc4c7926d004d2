import { STORE_LIMITS } from '@holdfast/contract/internal';
import { z } from 'zod';
import {
  allowNewQueue,
  amount,
  BODY_ERROR,
  expected,
  flag,
  groupKey,
  integer,
  limitParameter,
  option,
  optional,
  QUEUE_PAUSE_BODY,
  QUEUE_RESUME_BODY,
  reason,
  targetQueue,
  text,
} from '../http/request-schema.js';

const targetGroup = groupKey.describe("The group's key.");
const allowNewGroup = option(
  'Accepts a new group that differs from an existing one only in case, outer spaces or Unicode form.',
);

const queue = z.strictObject({ kind: z.literal('queue').describe('A whole queue.'), queue: targetQueue });
const groups = z.strictObject({
  kind: z.literal('groups').describe('The default for each group of a queue.'),
  queue: targetQueue,
});
const group = z.strictObject({
  kind: z.literal('group').describe('One group of a queue.'),
  queue: targetQueue,
  group: targetGroup,
});
const limiter = z.strictObject({
  kind: z.literal('limiter').describe('A limiter, which several queues can share.'),
  limiter: text(STORE_LIMITS.limiterNameBytesMax).describe("The limiter's name."),
});

const rate = z.strictObject(
  {
    max: amount.describe('The maximum number of starts in any span of `perMs`.'),
    perMs: integer(1, STORE_LIMITS.delayMsMax).describe('The length of that span.'),
    spread: option('Also keeps starts `perMs / max` apart, instead of allowing all of them at once.'),
  },
  { error: 'must be an object with max and perMs, or null' },
);

const limits = z.strictObject(
  {
    concurrency: optional(amount.nullable(), 'The maximum number of running jobs. `null` removes the limit.'),
    rate: optional(rate.nullable(), 'How often jobs may start. `null` removes the limit.'),
    weight: optional(
      integer(1, STORE_LIMITS.groupWeightMax),
      'The number of jobs that a group starts in each of its turns. Only `group` and `groups` accept it.',
    ),
  },
  { error: 'must be an object with concurrency, rate or weight, or null to clear the override' },
);

export const LIMITS_QUERY = z.strictObject({ queue: targetQueue });

export const SET_LIMITS_BODY = z.strictObject(
  {
    target: z
      .discriminatedUnion('kind', [queue, groups, group, limiter], {
        error: 'must name a target of the kind queue, groups, group or limiter',
      })
      .describe('What the limits apply to.'),
    limits: limits
      .nullable()
      .describe(
        'Replaces any previous override of the target. A field that you omit has the value that your code declares. ' +
          'Pass `null` to remove the whole override.',
      ),
    expected: expected(limits, 'The `limits` of the override'),
    allowNewQueue,
    allowNewGroup,
    reason,
  },
  BODY_ERROR,
);

const limiterScope = limiter.extend({ group: optional(groupKey, "The group's key, if the limiter has `perGroup`.") });

export const CLEAR_HOLD_BODY = z.strictObject(
  {
    scope: z
      .discriminatedUnion('kind', [queue, group, limiterScope], {
        error: 'must name a scope of the kind queue, group or limiter',
      })
      .describe('What the `RateLimited` error holds.'),
    reason,
  },
  BODY_ERROR,
);

export const GROUPS_QUERY = z.strictObject({
  queue: targetQueue,
  prefix: optional(groupKey, 'Only groups whose key starts with this text.'),
  exact: optional(flag, 'Also return the group whose key is `prefix`, even if it has no jobs. Default: `false`.'),
  heldByDeadJob: optional(flag, 'Only ordered groups that a dead job holds. Default: `false`.'),
  heldByFailingJob: optional(flag, 'Only ordered groups whose first job is being retried. Default: `false`.'),
  limit: limitParameter(),
});

export const GROUP_PAUSE_BODY = QUEUE_PAUSE_BODY.safeExtend({ group: targetGroup, allowNewGroup });
export const GROUP_RESUME_BODY = QUEUE_RESUME_BODY.safeExtend({ group: targetGroup });
