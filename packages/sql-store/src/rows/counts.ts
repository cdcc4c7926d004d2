/** Rows of one step of what is done for all, so that no transaction is long. */
export const BATCH_ROWS = 500;
/** Rows of one piece of what is only deleted: events, requests and the like. */
export const DELETE_BATCH_ROWS = 5000;

/** Milliseconds of a step of the throughput. */
export const THROUGHPUT_STEP_MS = 10_000;
/** Steps that are shown. */
export const THROUGHPUT_STEPS = 60;

/** What is counted of each queue: all that ever happened, and what is there now. */
export const COUNTS = [
  'total_enqueued',
  'total_claimed',
  'total_completed',
  'total_failed',
  'total_dead',
  'total_expired',
  'scheduled',
  'retrying',
  'ready',
  'leased',
  'completed',
  'dead',
  'cancelled',
] as const;

export type Count = (typeof COUNTS)[number];
