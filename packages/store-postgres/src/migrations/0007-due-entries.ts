import { lockTables } from './lock-tables.js';

/** Keeps the planner from finding due entries through the primary key. See `sql/index-keys.ts`. */
export const DUE_ENTRIES = `
${lockTables(['entry'])}
drop index hf.entry_due;
create index entry_due on hf.entry ((namespace || ''), due_at_ms, entry_key) where due_at_ms is not null;
`;
