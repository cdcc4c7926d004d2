const GROUP = 'add column group_key varchar(255), add column group_position bigint, add column cost bigint';
const DEBOUNCED = 'add column debounced_since_ms bigint';
const SUSPENDED_COUNT = 'add column suspended bigint not null default 0';

/** The group and cost of each job, suspension and debouncing. The server adds these columns without copying tables. */
export const GROUPS: readonly string[] = [
  `alter table hf.ready ${GROUP}, ${DEBOUNCED}`,
  `alter table hf.scheduled ${GROUP}, ${DEBOUNCED}, add column suspended_run_at_ms bigint`,
  `alter table hf.lease ${GROUP}`,
  `alter table hf.ended ${GROUP}`,
  `alter table hf.queue_count ${SUSPENDED_COUNT}`,
  `alter table hf.ledger ${SUSPENDED_COUNT}`,
  `create table if not exists hf.key_check (
  id bigint auto_increment primary key, queue_id int not null, dedupe_key varchar(255) not null)
engine = InnoDB default character set utf8mb4 collate %collation`,
];
