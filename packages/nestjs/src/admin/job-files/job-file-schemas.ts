import { z } from 'zod';
import { FILTER_QUERY, flag, optional, REASON_MEANING } from '../http/request-schema.js';

const REASON_LENGTH_MAX = 500;

export const EXPORT_QUERY = FILTER_QUERY.safeExtend({
  format: optional(
    z.enum(['jsonl', 'csv'], { error: 'must be jsonl or csv' }),
    'The format of the file. Only `jsonl` can be imported. Default: `jsonl`.',
  ),
});

export const IMPORT_QUERY = z.strictObject({
  preview: optional(flag, 'Only validates the file, and lists its errors. Default: `false`.'),
  newQueue: optional(
    flag,
    'Accepts a new queue whose name looks like a misspelling of an existing one. Default: `false`.',
  ),
  keepKeys: optional(
    flag,
    'Gives each job its `businessKey`, and skips the job if another one holds that key. Default: `false`.',
  ),
  reason: optional(
    z.string().max(REASON_LENGTH_MAX, `must be at most ${REASON_LENGTH_MAX} characters`),
    REASON_MEANING,
  ),
});
