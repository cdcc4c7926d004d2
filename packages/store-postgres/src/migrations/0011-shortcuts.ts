/** A function's plans are cached from its first calls, when its tables may have been empty. */
const PLPGSQL = 'language plpgsql volatile set enable_seqscan = off';

/**
 * The two commonest writes as functions, which run with the caller's privileges. A function needs no explicit
 * transaction, takes a new snapshot after its lock, and keeps its plans even where statements cannot be prepared.
 *
 * - `enqueue_one` stores a job that starts at once. It returns null if the request id is locked or recorded.
 * - `swap_entry` writes an entry if it has the expected version, or creates it if none is expected.
 */
export const SHORTCUTS = `
create function hf.enqueue_one(
  payload text, job_queue int4, job_name text, job_priority int8, attempts_max int8, base_ms int8, max_ms int8,
  doubles boolean, jitter text, backoff text, expires_in_ms int8, job_headers text, job_timeout_ms int8, job_group text,
  job_cost int8, size int4, lost_queue text,
  request_id text = null, request_lock text = null, request_fingerprint text = null, id_prefix text = null)
returns int8 ${PLPGSQL} as $$
declare
  now_ms int8 := hf.now_ms();
  drawn int8;
  rest int8;
  digits text := '';
  facts record;
begin
  if not pg_try_advisory_xact_lock(hashtextextended(request_lock, 2)) then return null; end if;
  select exists (select from hf.request where id = request_id) as is_repeated,
    exists (select from hf.queue where id = job_queue) as has_queue,
    (select until_ms > now_ms from hf.listening where one) as has_listeners, hf.protect_ids(false) into facts;
  if facts.is_repeated then return null; end if;
  if not facts.has_queue then perform hf.require_queues(array[job_queue], lost_queue); end if;
  drawn := nextval('hf.job_number');
  insert into hf.job (number, queue_id, name, max_attempts, backoff_base_ms, backoff_max_ms, backoff_doubles,
    backoff_jitter, backoff_name, payload_text, payload_size, headers, timeout_ms, enqueued_at_ms)
  values (drawn, job_queue, job_name, attempts_max, base_ms, max_ms, doubles,
    jitter, backoff, payload, size, job_headers, job_timeout_ms, now_ms);
  insert into hf.ready (number, queue_id, name, priority, rank_ms, attempts, run_at_ms, keyed, group_key, cost,
    updated_at_ms, expires_at_ms)
  values (drawn, job_queue, job_name, job_priority, now_ms, 0, now_ms, false, job_group, job_cost,
    now_ms, now_ms + expires_in_ms);
  insert into hf.ledger (queue_id, step, total_enqueued, ready) values (job_queue, now_ms / 10000, 1, 1);
  if job_group is not null then insert into hf.wakeup (queue_id, group_key) values (job_queue, job_group); end if;
  if facts.has_listeners then
    insert into hf.event (at_ms, kind, queue_id, count) values (now_ms, 'enqueued', job_queue, 1);
  end if;
  if request_id is null then return drawn; end if;
  rest := drawn;
  while rest > 0 loop
    digits := substr('0123456789abcdefghijklmnopqrstuvwxyz', (rest % 36)::int4 + 1, 1) || digits;
    rest := rest / 36;
  end loop;
  insert into hf.request (id, fingerprint, at_ms, jobs, answer)
  values (request_id, request_fingerprint, now_ms, 1, '[{"id":"' || id_prefix || digits || '","state":"ready","outcome":"created"}]');
  return drawn;
end $$;

create function hf.swap_entry(
  space text, key text, new_value text, size int4, new_version text, due_ms int8, numbers text, old_version text,
  key_stripe int4, lock_wait_ms text)
returns boolean ${PLPGSQL} as $$
begin
  insert into hf.entry_stripe (namespace, stripe, commits) values (space, key_stripe, 0)
  on conflict (namespace, stripe) do update set commits = 0 where false;
  perform set_config('lock_timeout', lock_wait_ms, true);
  if old_version is null then
    insert into hf.entry (namespace, entry_key, value, value_size, version, due_at_ms, job_numbers)
    values (space, key, new_value, size, new_version, due_ms, numbers) on conflict do nothing;
  else
    update hf.entry set value = new_value, value_size = size, version = new_version, due_at_ms = due_ms, job_numbers = numbers
    where namespace = space and entry_key = key and version = old_version;
  end if;
  if not found then return false; end if;
  update hf.entry_stripe set commits = commits + 1 where namespace = space and stripe = key_stripe;
  return true;
end $$;

grant execute on function hf.enqueue_one, hf.swap_entry to public;
`;
