import { lockTables } from './lock-tables.js';

const GROUP = 'add column group_position int8, add column cost int8, add column group_key text collate "C"';
const DEBOUNCED = 'add column debounced_since_ms int8';
const SUSPENDED_COUNT = 'add column suspended int8 not null default 0';

/** The group and cost of each job, suspension and debouncing. Adding these columns rewrites no table. */
export const GROUPS = `
${lockTables(['ready', 'scheduled', 'lease', 'ended', 'queue_count', 'ledger'])}
alter table hf.ready ${DEBOUNCED}, ${GROUP};
alter table hf.scheduled ${DEBOUNCED}, add column suspended_run_at_ms int8, ${GROUP};
alter table hf.lease ${GROUP};
alter table hf.ended ${GROUP};
alter table hf.queue_count ${SUSPENDED_COUNT};
alter table hf.ledger ${SUSPENDED_COUNT};
create table hf.key_check (
  id int8 generated always as identity primary key, queue_id int4 not null, key text collate "C" not null)
  with (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 500);
`;
