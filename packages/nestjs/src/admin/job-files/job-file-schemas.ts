import { z } from 'zod';
import { FILTER_QUERY } from '../http/request-schema.js';

const REASON_LENGTH_MAX = 500;
const FLAG = z.enum(['true', 'false'], { error: 'must be true or false' }).exactOptional();

export const EXPORT_QUERY = FILTER_QUERY.safeExtend({
  format: z.enum(['jsonl', 'csv'], { error: 'must be jsonl or csv' }).exactOptional(),
});

export const IMPORT_QUERY = z.strictObject({
  preview: FLAG,
  newQueue: FLAG,
  keepKeys: FLAG,
  reason: z.string().max(REASON_LENGTH_MAX, `must be at most ${REASON_LENGTH_MAX} characters`).exactOptional(),
});
