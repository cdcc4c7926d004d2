/** Like `enqueue_one` of migration 11, with the new columns. */
const ENQUEUE_ONE = `
create or replace function hf.enqueue_one_v2(
  payload text, job_queue int4, job_name text, job_priority int8, attempts_max int8, base_ms int8, max_ms int8,
  doubles boolean, jitter text, backoff text, expires_in_ms int8, job_headers text, job_timeout_ms int8,
  job_levels int2, job_meta text, job_group text, job_cost int8, size int4, lost_queue text,
  request_id text = null, request_lock text = null, request_fingerprint text = null, id_prefix text = null)
returns int8 language plpgsql volatile set enable_seqscan = off as $$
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
    backoff_jitter, backoff_name, payload_text, payload_size, headers, timeout_ms, enqueued_at_ms, levels, meta, meta_of_ms)
  values (drawn, job_queue, job_name, attempts_max, base_ms, max_ms, doubles,
    jitter, backoff, payload, size, job_headers, job_timeout_ms, now_ms, job_levels, job_meta, now_ms);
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
end $$;`;

/**
 * Like `enqueue_with_options` of migration 13, with the new columns. It must store the same rows as `enqueueText`,
 * which test/transactions/enqueue-routes.test.ts checks.
 */
const ENQUEUE_WITH_OPTIONS = `
create or replace function hf.enqueue_with_options_v2(
  job_queue int4, job_name text, job_priority int8, attempts_max int8, base_ms int8, max_ms int8, doubles boolean,
  jitter text, backoff text, job_text text, job_bytes bytea, size int4, delay_ms int8, starts_at_ms int8,
  expires_in_ms int8, job_headers text, job_timeout_ms int8, job_levels int2, job_meta text, job_crc int8,
  job_key text, key_for_ms int8, key_until text, job_group text, job_cost int8, debounce_ms int8,
  key_lock text, request_id text, request_lock text, request_fingerprint text, id_prefix text, lost_queue text)
returns table (drawn int8, waits_ms int8) language plpgsql volatile
  set enable_seqscan = off set plan_cache_mode = force_generic_plan as $$
declare
  holds_key boolean := job_key is not null and key_until is null;
  is_held boolean;
  window_ms int8;
  now_ms int8;
  start_ms int8;
  since_ms int8;
  rest int8;
  digits text := '';
  facts record;
begin
  if request_id is not null then
    if not pg_try_advisory_xact_lock(hashtextextended(request_lock, 2)) then return; end if;
    if exists (select from hf.request where id = request_id) then return; end if;
  end if;
  if job_key is not null then
    perform pg_advisory_xact_lock(hashtextextended(key_lock, 1));
    -- An ack turns a holder into a window, so both are read with one snapshot.
    select exists (select from hf.key_holder where queue_id = job_queue and key = job_key),
      (select until_ms from hf.key_window where queue_id = job_queue and key = job_key) into is_held, window_ms;
  end if;
  now_ms := hf.now_ms();
  if is_held or window_ms > now_ms then return; end if;
  select exists (select from hf.queue where id = job_queue) as has_queue,
    (select until_ms > now_ms from hf.listening where one) as has_listeners, hf.protect_ids(false) into facts;
  if not facts.has_queue then perform hf.require_queues(array[job_queue], lost_queue); end if;

  drawn := nextval('hf.job_number');
  start_ms := least(greatest(coalesce(starts_at_ms, now_ms + delay_ms), now_ms), now_ms + debounce_ms);
  waits_ms := start_ms - now_ms;
  if debounce_ms is not null then since_ms := now_ms; end if;
  if request_id is not null then
    rest := drawn;
    while rest > 0 loop
      digits := substr('0123456789abcdefghijklmnopqrstuvwxyz', (rest % 36)::int4 + 1, 1) || digits;
      rest := rest / 36;
    end loop;
    insert into hf.request (id, fingerprint, at_ms, jobs, answer)
    values (request_id, request_fingerprint, now_ms, 1, '[{"id":"' || id_prefix || digits || '","state":"'
      || case when waits_ms = 0 then 'ready' else 'scheduled' end || '","outcome":"created"}]')
    on conflict (id) do nothing;
    if not found then return; end if;
  end if;

  insert into hf.job (number, queue_id, name, max_attempts, backoff_base_ms, backoff_max_ms, backoff_doubles,
    backoff_jitter, backoff_name, payload_text, payload_bytes, payload_size, headers, timeout_ms, dedupe_key,
    levels, meta, options_crc, meta_of_ms, enqueued_at_ms, cloned_from)
  values (drawn, job_queue, job_name, attempts_max, base_ms, max_ms, doubles,
    jitter, backoff, job_text, job_bytes, size, job_headers, job_timeout_ms, job_key,
    job_levels, job_meta, job_crc, now_ms, now_ms, case when debounce_ms is not null then 0 end);
  if waits_ms = 0 then
    insert into hf.ready (number, queue_id, name, priority, rank_ms, attempts, run_at_ms, keyed, group_key, cost,
      updated_at_ms, expires_at_ms, debounced_since_ms)
    values (drawn, job_queue, job_name, job_priority, start_ms, 0, start_ms, holds_key, job_group, job_cost,
      now_ms, now_ms + expires_in_ms, since_ms);
  else
    insert into hf.scheduled (number, queue_id, name, priority, rank_ms, attempts, run_at_ms, keyed, group_key, cost,
      updated_at_ms, expires_at_ms, debounced_since_ms)
    values (drawn, job_queue, job_name, job_priority, start_ms, 0, start_ms, holds_key, job_group, job_cost,
      now_ms, now_ms + expires_in_ms, since_ms);
  end if;

  if holds_key then
    insert into hf.key_holder (number, queue_id, key, until_ms)
    values (drawn, job_queue, job_key, coalesce(now_ms + key_for_ms, 0));
    if window_ms is not null then
      delete from hf.key_window where ctid = any(array(
        select ctid from hf.key_window where queue_id = job_queue and key = job_key for update skip locked));
    end if;
  elsif job_key is not null then
    insert into hf.key_window (queue_id, key, number, until_ms)
    values (job_queue, job_key, case key_until when 'deleted' then drawn else -drawn end,
      coalesce(now_ms + key_for_ms, 8640000000000000))
    on conflict (queue_id, key) do update set number = excluded.number, until_ms = excluded.until_ms;
  end if;

  insert into hf.ledger (queue_id, step, total_enqueued, ready, scheduled)
  values (job_queue, now_ms / 10000, 1, (waits_ms = 0)::int4, (waits_ms > 0)::int4);
  if job_group is not null then insert into hf.wakeup (queue_id, group_key) values (job_queue, job_group); end if;
  if facts.has_listeners then
    insert into hf.event (at_ms, kind, queue_id, count) values (now_ms, 'enqueued', job_queue, 1);
  end if;
  return next;
end $$;`;

/** Like the function of migration 1, with the additive jitter. */
const BACKOFF_MS = `
create or replace function hf.backoff_ms(base_ms int8, max_ms int8, doubles boolean, jitter text, attempt int8)
  returns int8 language plpgsql volatile as $$
declare
  delay_ms float8 := base_ms;
begin
  if jitter = 'decorrelated' then
    for step in 1..least(attempt, 1000) loop
      delay_ms := least(max_ms::float8, base_ms + hf.fraction() * (3 * delay_ms - base_ms));
    end loop;
  else
    if doubles then delay_ms := delay_ms * power(2::float8, least(attempt - 1, 53)::float8); end if;
    delay_ms := least(max_ms::float8, delay_ms);
    if jitter = 'full' then delay_ms := delay_ms * hf.fraction(); end if;
    if jitter = 'additive' then delay_ms := delay_ms * (1 + hf.fraction() / 4); end if;
  end if;
  return floor(delay_ms + 0.5)::int8;
end $$;`;

/**
 * The columns of sql-store/src/rows/job-facts.ts, the details of errors, the start of a hold, corrections, and what
 * retention records. Adding them rewrites no table.
 *
 * Earlier releases still call the functions that these succeed. The new ones may exist already, because restoring a
 * dump of such a release does not drop them.
 */
export const FACTS = `
alter table hf.job add column meta_of_ms int8, add column levels int2, add column meta text,
  add column options_crc int8, add column run_meta_of_ms int8, add column run_meta text,
  add column run_max_attempts int8, add column run_entry_bytes int4;
alter table hf.queue_count add column running_totals text, add column evicted_dead int8 not null default 0,
  add column evicted_dead_at_ms int8;
alter table hf.attempt add column error_details text;
alter table hf.lease_expiry add column renewed_at_ms int8;
alter table hf.limit_scope add column held_at_ms int8 not null default 0;
alter table hf.key_check add column number int8, add column token int8, add column called_at_ms int8,
  add column correction text;
create index key_check_of_job on hf.key_check (number, id) where number is not null;
create index job_key on hf.job ((dedupe_key collate "C"), (queue_id + 0), number) where dedupe_key is not null;
${ENQUEUE_ONE}
${ENQUEUE_WITH_OPTIONS}
${BACKOFF_MS}

grant execute on function hf.enqueue_one_v2, hf.enqueue_with_options_v2 to public;
`;
