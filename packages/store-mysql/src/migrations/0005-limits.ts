const POSITION = '(queue_id, group_key, group_position, number)';
const THIRTY_TWO = Array.from({ length: 32 }, (_, n) => `select ${n} as n`).join(' union all ');

function table(name: string, columns: string): string {
  return `create table if not exists hf.${name} (${columns})
engine = InnoDB default character set utf8mb4 collate %collation`;
}

/** What claims need to enforce limits. The server builds the indexes without blocking writes. */
export const LIMITS: readonly string[] = [
  `alter table hf.ready add key ready_lane (queue_id, group_key, priority, rank_ms, number), add key ready_position ${POSITION}`,
  `alter table hf.scheduled add key scheduled_position ${POSITION}`,
  'alter table hf.lease add key lease_group (queue_id, group_key)',
  // An index on `ended` would slow down every ack.
  'alter table hf.death add column group_key varchar(255), add column group_position bigint',
  `alter table hf.death add key death_position ${POSITION}`,
  table(
    'wakeup',
    `
  id bigint auto_increment primary key, queue_id int not null, group_key varchar(255) not null,
  key wakeup_of_queue (queue_id, id)`,
  ),
  table(
    'lane',
    `
  group_key varchar(255), queue_id int, priority bigint not null, turn bigint not null, started int not null,
  due_at_ms bigint not null, primary key (group_key, queue_id), key lane_order (queue_id, due_at_ms, priority, turn)`,
  ),
  table(
    'lane_turns',
    `
  queue_id int primary key, next_turn bigint not null, ungrouped_turn bigint, rules_version varchar(64) not null,
  saved_at_ms bigint not null`,
  ),
  table(
    'limit_scope',
    `
  scope_key varchar(400) primary key, starts text not null, line mediumtext not null, held_until_ms bigint not null,
  expires_at_ms bigint not null`,
  ),
  table('limit_revision', 'one tinyint primary key, revision varchar(36) not null'),
  // The locks of scopes follow those of keys and request ids, which an application's transaction can hold for long.
  `insert ignore into hf.name_lock select 4096 + a.n + 32 * b.n from (${THIRTY_TWO}) a cross join (${THIRTY_TWO}) b`,
];
