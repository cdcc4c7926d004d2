import { z } from 'zod';
import {
  BODY_ERROR,
  booleanFlag,
  expected,
  integer,
  limitParameter,
  optional,
  queueName,
  reason,
  seenTime,
  text,
} from '../http/request-schema.js';
import { rangeQuery } from './history-schemas.js';

const KEY_LENGTH_MAX = 200;
const SILENCE_MS_MAX = 30 * 86_400_000;

export const ALERTS_QUERY = rangeQuery(
  'Omits the alerts that cleared before this time.',
  'Omits the alerts that fired after this time.',
).safeExtend({
  queue: optional(queueName, 'Omits the alerts about other queues. Alerts that name no queue are still listed.'),
  firing: optional(booleanFlag, 'Omits the alerts that have cleared. Default: `false`.'),
  limit: limitParameter(200),
});

export const SILENCE_ALERT_BODY = z.strictObject(
  {
    key: text(KEY_LENGTH_MAX).describe(
      'The `key` of an alert. The key `*` silences all alerts, and a key such as `queue:mail` those of one queue.',
    ),
    durationMs: integer(0, SILENCE_MS_MAX).describe('How long the silence lasts. A duration of 0 ends a silence.'),
    expected: expected(z.object({ untilMs: seenTime }), 'The silence with this key'),
    reason,
  },
  BODY_ERROR,
);
