const STATE_TABLES = ['ready', 'scheduled', 'lease', 'ended'];
const GROUP = 'add column group_key varchar(255), add column group_position bigint, add column cost bigint';

/** The group and cost of each job. The server adds these columns without copying the tables. */
export const GROUPS: readonly string[] = STATE_TABLES.map((table) => `alter table hf.${table} ${GROUP}`);
