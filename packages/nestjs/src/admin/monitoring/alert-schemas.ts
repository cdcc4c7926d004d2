import { z } from 'zod';
import {
  BODY_ERROR,
  booleanFlag,
  integer,
  LATENCY_QUERY,
  PAGE_QUERY,
  queueName,
  reason,
  text,
} from '../http/request-schema.js';

const KEY_LENGTH_MAX = 200;
const SILENCE_MS_MAX = 30 * 86_400_000;
const time = LATENCY_QUERY.shape.fromMs;

export const ALERTS_QUERY = z
  .strictObject({
    fromMs: time,
    toMs: time,
    queue: queueName.exactOptional(),
    firing: booleanFlag.exactOptional(),
    limit: PAGE_QUERY.shape.limit,
  })
  .refine(({ fromMs = 0, toMs = fromMs }) => fromMs <= toMs, { path: ['toMs'], error: 'must not be before fromMs' });

export const SILENCE_ALERT_BODY = z.strictObject(
  { key: text(KEY_LENGTH_MAX), durationMs: integer(0, SILENCE_MS_MAX), reason: reason.exactOptional() },
  BODY_ERROR,
);
