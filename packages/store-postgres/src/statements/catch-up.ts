import { FOLD_ROWS_MAX, isBlocked, takeBatch } from './queues.js';

/** No key belongs to this stripe, so no commit locks it. */
const LEDGER_STRIPE = -1;

/**
 * Folds a batch each of `death_ledger` and `entry_ledger` into their counters. Concurrent calls take different rows.
 */
export const CATCH_UP = `
with deaths as (${takeBatch('hf.death_ledger')}),
commits as (${takeBatch('hf.entry_ledger')}),
folded_deaths as (
  insert into hf.death_count as c (fingerprint, queue_id, name, count, error_class, message, frame, first_at_ms, last_at_ms)
  select fingerprint, queue_id, name, sum(count), min(error_class), min(message), min(frame), min(first_at_ms), max(last_at_ms)
  from deaths group by fingerprint, queue_id, name order by fingerprint, queue_id, name
  on conflict (fingerprint, queue_id, name) do update set
    count = c.count + excluded.count, error_class = coalesce(c.error_class, excluded.error_class),
    message = coalesce(c.message, excluded.message), frame = coalesce(c.frame, excluded.frame),
    first_at_ms = least(case when c.count > 0 then c.first_at_ms end, excluded.first_at_ms),
    last_at_ms = greatest(c.last_at_ms, excluded.last_at_ms)),
folded_commits as (
  insert into hf.entry_stripe as s (namespace, stripe, commits)
  select namespace, ${LEDGER_STRIPE}, count(*) from commits group by namespace order by namespace
  on conflict (namespace, stripe) do update set commits = s.commits + excluded.commits)
select greatest((select count(*) from deaths), (select count(*) from commits)) = ${FOLD_ROWS_MAX} as more,
  ${isBlocked('deaths', 'hf.death_ledger')} or ${isBlocked('commits', 'hf.entry_ledger')} as is_blocked`;
