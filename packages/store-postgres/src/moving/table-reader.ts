import { StoreOpenError } from '@holdfast/contract';
import {
  type ExportRow,
  type HeartbeatRow,
  MISSING_STORE_ID,
  type MoveChecks,
  type MoveFailures,
  type RequestRow,
  type StoreCounters,
  type TableReader,
  type WindowRow,
} from '@holdfast/sql-store';
import type { Queries } from '../connection/database.js';
import { inSchema } from '../sql/schema.js';
import { READ_SEAL } from '../statements/session.js';
import * as text from './move-statements.js';

/** Runs SQL in which `hf.` stands for the schema. */
export type RunSql = <Row>(text: string, values?: readonly unknown[]) => Promise<Row[]>;

export function sqlRunner(queries: Queries, schema: string, failures: MoveFailures): RunSql {
  return <Row>(sql: string, values: readonly unknown[] = []) =>
    failures.told(() => queries.run<Row>({ text: inSchema(sql, schema) }, values));
}

export function moveChecks(runSql: RunSql, location: string): MoveChecks {
  return {
    async reach() {
      const [reach] = await runSql<StoreCounters>(text.STORE_COUNTERS);
      if (reach === undefined) throw new StoreOpenError(location, MISSING_STORE_ID);
      return reach;
    },
    heldId: async () => (await runSql<{ store_id: string }>(text.NONEMPTY_STORE_ID))[0]?.store_id,
    wasOpened: async () => (await runSql(text.WAS_OPENED)).length > 0,
    openProcess: async () => (await runSql<{ host: string; pid: number }>(text.OPEN_PROCESS))[0],
    liveLease: async () => (await runSql<{ worker: string; leases: number }>(text.LIVE_LEASE))[0],
    tellers: (withinMs) => runSql<HeartbeatRow>(text.RECENT_HEARTBEATS, [withinMs]),
    sealRows: () => runSql(READ_SEAL),
    pauseAMoment: () => runSql(text.SLEEP),
  };
}

export function tableReader(runSql: RunSql): TableReader {
  return {
    counts: () => runSql(text.COUNT_JOBS),
    queues: () => runSql(text.ALL_QUEUES),
    sizes: (after, limit) => runSql(text.SIZES, [after, limit]),
    jobs: (first, last) => runSql<ExportRow>(text.EXPORT_JOBS, [first, last]),
    attempts: (first, last) => runSql(text.ATTEMPTS, [first, last]),
    notes: (first, last) => runSql(text.NOTES, [first, last]),
    acts: (first, last) => runSql(text.ACTIONS, [first, last]),
    corrections: (first, last) => runSql(text.CORRECTIONS, [first, last]),
    windows: ({ queue_id, key }, limit) => runSql<WindowRow>(text.WINDOWS, [queue_id, key, limit]),
    requests: (atMs, id, limit) => runSql(text.REQUESTS, [atMs, id, limit]),
    requestsOf: (ids) => runSql<RequestRow>(text.REQUESTS_OF, [ids]),
    entrySizes: ({ namespace, entry_key }, limit) => runSql(text.ENTRY_SIZES, [namespace, entry_key, limit]),
    entries: ({ namespace, entry_key }, limit) => runSql(text.ENTRIES, [namespace, entry_key, limit]),
    scopes: (after, limit) => runSql(text.SCOPES, [after, limit]),
  };
}
