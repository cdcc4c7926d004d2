/** Rows per maintenance statement, which keeps each transaction short. */
export const BATCH_ROWS = 500;
/** Rows per statement when deleting old events, requests and similar records. */
export const DELETE_BATCH_ROWS = 5000;

/** The width of one bucket of the throughput series. */
export const THROUGHPUT_STEP_MS = 10_000;
/** The number of throughput buckets that are reported. */
export const THROUGHPUT_STEPS = 60;

/** The counters of each queue: lifetime totals, then the current number of jobs per state. */
export const COUNTS = [
  'total_enqueued',
  'total_claimed',
  'total_completed',
  'total_failed',
  'total_dead',
  'total_expired',
  'scheduled',
  'retrying',
  'suspended',
  'ready',
  'leased',
  'completed',
  'dead',
  'cancelled',
] as const;

export type Count = (typeof COUNTS)[number];

/** How many unsuccessful attempts of a job are stored. The newest are kept. */
export const ATTEMPTS_KEPT = 100;
