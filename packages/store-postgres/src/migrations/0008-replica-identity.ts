import { lockTables } from './lock-tables.js';

const LEDGERS = ['ledger', 'death_ledger', 'entry_ledger'];
/** About five seconds. The store can open without this migration, so a long transaction should not delay the boot. */
const LOCK_ATTEMPTS = 25;

/**
 * PostgreSQL rejects deletes from a published table that has no replica identity. The ledgers hold a few short-lived
 * rows, so the whole row serves as one. A primary key would add an index write to every call.
 */
export const REPLICA_IDENTITY = `
${lockTables(LEDGERS, LOCK_ATTEMPTS)}
${LEDGERS.map((table) => `alter table hf.${table} replica identity full;`).join('\n')}
`;
