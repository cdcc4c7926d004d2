import { StoreOpenError } from '@holdfast/contract';
import { type HeartbeatRow, MISSING_STORE_ID, type MoveChecks, type StoreCounters } from '@holdfast/sql-store';
import { SERVER_NOW } from '../connection/database.js';
import type { Schema } from '../sql/schema.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';
import { READ_SEAL } from '../statements/session.js';

/** Identifies the server, whichever address was used. MySQL has `server_uuid`, and MariaDB has `server_uid`. */
const SERVER = ['server_uuid', 'server_uid', 'hostname', 'port', 'datadir'];

export async function serverName(runSql: StatementContext['rows']): Promise<string> {
  const rows = await runSql<{ Variable_name: string; Value: string }>(
    sql`show global variables where Variable_name in (${SERVER})`,
  );
  return rows.map(({ Value }) => Value).join(' ');
}

/** A table's next auto-increment value. It ignores the transaction's snapshot, and always exceeds the existing rows. */
function nextOf(schema: Schema, table: string, column: string): SqlText {
  const reported = sql`(select auto_increment from information_schema.tables where table_schema = ${schema.database} and table_name = ${schema.prefix + table})`;
  const [rows, name] = [new SqlText(`(select max(${column}) + 1 from hf.${table})`), new SqlText(`next_${column}`)];
  return sql`cast(greatest(coalesce(${reported}, 1), coalesce(${rows}, 1)) as signed) as ${name}`;
}

export function moveChecks(
  runSql: StatementContext['rows'],
  findSchema: () => Promise<Schema>,
  location: string,
): MoveChecks {
  return {
    async reach() {
      const schema = await findSchema();
      const rows = await runSql<Omit<StoreCounters, 'next_job_number'> & { readonly next_number: number }>(sql`
        select m.store_id, ${SERVER_NOW} as at_ms, m.processes + 1 as next_process_id, ${nextOf(schema, 'job', 'number')},
          ${nextOf(schema, 'lease', 'token')}, ${nextOf(schema, 'ended', 'end_number')} from hf.meta m`);
      const [reach] = rows;
      if (reach === undefined) throw new StoreOpenError(location, MISSING_STORE_ID);
      return { ...reach, next_job_number: reach.next_number };
    },
    async heldId() {
      const [held] = await runSql<{ store_id: string }>(sql`
        select store_id from hf.meta where exists (select 1 from hf.queue) or exists (select 1 from hf.job)
          or exists (select 1 from hf.request) or exists (select 1 from hf.entry)`);
      return held?.store_id;
    },
    wasOpened: async () => (await runSql(sql`select 1 from hf.meta where opened = 1`)).length > 0,
    async openProcess() {
      const lock = (await findSchema()).lock('of:');
      const rows = await runSql<{ host: string; pid: number }>(
        sql`select host, pid from hf.process where is_used_lock(concat(${lock}, id)) is not null limit 1`,
      );
      return rows[0];
    },
    async liveLease() {
      const rows = await runSql<{ worker: string; leases: number }>(sql`
        select worker, count(*) over () as leases from hf.lease where deadline_ms > ${SERVER_NOW}
        order by deadline_ms desc limit 1`);
      return rows[0];
    },
    tellers: (withinMs) =>
      runSql<HeartbeatRow>(sql`
        select process_id, told_at_ms, ${SERVER_NOW} - told_at_ms as ago_ms from hf.crew
        where told_at_ms > ${SERVER_NOW} - ${withinMs} and process_id not in (select id from hf.process)`),
    sealRows: () => runSql(READ_SEAL),
    pauseAMoment: () => runSql(sql`select sleep(0.5)`),
  };
}
