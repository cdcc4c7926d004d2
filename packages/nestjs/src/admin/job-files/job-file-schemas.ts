import { z } from 'zod';
import { FILTER_QUERY, flag, optional, REASON_MEANING } from '../http/request-schema.js';

const REASON_LENGTH_MAX = 500;

export const EXPORT_QUERY = FILTER_QUERY.safeExtend({
  format: optional(
    z.enum(['jsonl', 'csv'], { error: 'must be jsonl or csv' }),
    'The format of the file. Only `jsonl` can be imported. Default: `jsonl`.',
  ),
  except: optional(
    z.string({ error: 'must be job ids, separated by commas' }).transform((ids) => ids.split(',')),
    'The ids of jobs to leave out, separated by commas.',
  ),
});

export const IMPORT_QUERY = z.strictObject({
  preview: optional(
    flag,
    'Only counts what the import would enqueue and skip, and lists the invalid lines. Default: `false`.',
  ),
  newQueue: optional(
    flag,
    'Accepts a new queue whose name looks like a misspelling of an existing one. Default: `false`.',
  ),
  queue: optional(z.string(), "Puts every job into this queue, under that queue's codec. Default: the line's queue."),
  includeFinished: optional(flag, 'Also imports completed and cancelled jobs, which then run again. Default: `false`.'),
  reason: optional(
    z.string().max(REASON_LENGTH_MAX, `must be at most ${REASON_LENGTH_MAX} characters`),
    REASON_MEANING,
  ),
});
