import { lockTables } from './lock-tables.js';

const STATE_TABLES = ['ready', 'scheduled', 'lease', 'ended'];
const GROUP = 'add column group_position int8, add column cost int8, add column group_key text collate "C"';

/** The group and cost of each job. Adding these columns rewrites no table. */
export const GROUPS = `
${lockTables(STATE_TABLES)}
${STATE_TABLES.map((table) => `alter table hf.${table} ${GROUP};`).join('\n')}
`;
