import { lockTables } from './lock-tables.js';

const HOT =
  'autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 500, autovacuum_vacuum_cost_delay = 0';
const BY_POSITION = '((queue_id * 1), group_key, coalesce(group_position, number)) where group_key is not null';

/**
 * What claims need to enforce limits. `ready_ungrouped` finds the jobs without a group behind any number of blocked
 * ones. Plain queues pay for it too, so it omits the job number, which lets a bulk enqueue share one key. For the
 * expressions in the keys, see `sql/index-keys.ts`.
 */
export const LIMITS = `
${lockTables(['ready', 'scheduled', 'lease', 'ended'])}
create index ready_lane on hf.ready ((queue_id + 0), group_key, priority, rank_ms, number) where group_key is not null;
create index ready_ungrouped on hf.ready ((queue_id + 0), priority, rank_ms) where group_key is null;
create index ready_position on hf.ready ${BY_POSITION};
create index scheduled_position on hf.scheduled ${BY_POSITION};
create index dead_position on hf.ended ${BY_POSITION} and (state = 'dead') is true;
create index lease_group on hf.lease (queue_id, group_key);

create table hf.wakeup (
  id int8 generated always as identity, queue_id int4, group_key text collate "C" not null, primary key (queue_id, id))
  with (${HOT});
create table hf.lane (
  priority int8 not null, turn int8 not null, due_at_ms int8 not null, started int4 not null, queue_id int4,
  group_key text collate "C", primary key (group_key, queue_id)) with (${HOT});
create index lane_order on hf.lane (queue_id, due_at_ms, priority, turn);
create table hf.lane_turns (
  next_turn int8 not null, ungrouped_turn int8, saved_at_ms int8 not null, queue_id int4 primary key,
  rules_version text not null) with (fillfactor = 50, ${HOT});
create table hf.limit_scope (
  held_until_ms int8 not null, expires_at_ms int8 not null, scope_key text collate "C" primary key, starts text not null,
  line text not null) with (fillfactor = 50, ${HOT});
create table hf.limit_revision (one boolean primary key check (one), revision text not null);
`;
