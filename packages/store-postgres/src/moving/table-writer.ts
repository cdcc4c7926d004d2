import type { StoreIdentity } from '@holdfast/contract/moving';
import type { TableRow, TableWriter } from '@holdfast/sql-store';
import { escapeText } from '../sql/stored-text.js';
import type { RunSql } from './table-reader.js';

const ADD_QUEUES = `
insert into hf.queue (name) select n from unnest($1::text[]) n returning id, name`;

const PAUSE_QUEUE = `
update hf.queue set paused_since_ms = $2, paused_until_ms = $3, paused_actor = $4, paused_reason = $5 where id = $1`;

const SET_STORE_ID = 'update hf.meta set store_id = $1, opened = true';

/** Each sequence returns exactly this value next. It is marked as used if possible, so that its position is readable. */
const SET_SEQUENCES = `
select setval(id, greatest(next - 1, 1), next > 1)
from (values ('hf.job_number'::regclass, $1::int8), ('hf.token', $2), ('hf.end_number', $3)) s(id, next)`;

/** The maximum JSON per statement, unless a single row is larger. */
const BATCH_CHARACTERS = 16 * 1024 * 1024;

export function tableWriter(runSql: RunSql, atMs: number): TableWriter {
  return {
    atMs,
    async addQueues(names) {
      const rows = await runSql<{ id: number; name: string }>(ADD_QUEUES, [names]);
      return new Map(rows.map(({ id, name }) => [name, id]));
    },
    async insert(table, rows) {
      const [first] = rows;
      if (first === undefined) return;
      const columns = Object.keys(first).join(', ');
      const text = `insert into hf.${table} (${columns}) select ${columns} from json_populate_recordset(null::hf.${table}, $1::json)`;
      for (const batch of batches(rows.map(jsonOf))) await runSql(text, [batch]);
    },
    async pause(queueId, pause) {
      await runSql(PAUSE_QUEUE, [
        queueId,
        pause.paused_since_ms,
        pause.paused_until_ms,
        pause.paused_actor,
        pause.paused_reason,
      ]);
    },
    async become({ storeId, nextNumber, nextToken, nextEnd }: StoreIdentity) {
      await runSql(SET_STORE_ID, [storeId]);
      await runSql(SET_SEQUENCES, [nextNumber, nextToken, nextEnd]);
    },
  };
}

/** Packs the rows, in order, into as few JSON arrays as the limit allows. */
function* batches(rows: readonly string[]): Generator<string> {
  let batch: string[] = [];
  let length = 0;
  for (const row of rows) {
    if (length > 0 && length + row.length > BATCH_CHARACTERS) {
      yield `[${batch.join(',')}]`;
      batch = [];
      length = 0;
    }
    batch.push(row);
    length += row.length;
  }
  yield `[${batch.join(',')}]`;
}

function jsonOf(row: TableRow): string {
  return JSON.stringify(Object.fromEntries(Object.entries(row).map(([column, value]) => [column, storedValue(value)])));
}

function storedValue(value: TableRow[string]): string | number | boolean | null {
  if (typeof value === 'string') return escapeText(value);
  return value instanceof Uint8Array ? `\\x${Buffer.from(value).toString('hex')}` : value;
}
