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
import * as text from './move-statements.js';

/** Runs SQL in which `hf.` stands for the schema. */
export type RunSql = <Row>(text: string, values?: readonly unknown[]) => Promise<Row[]>;

export function sqlRunner(queries: Queries, schema: string, failures: MoveFailures): RunSql {
  return <Row>(sql: string, values: readonly unknown[] = []) =>
    failures.told(() => queries.run<Row>({ text: inSchema(sql, schema) }, values));
}

export function moveChecks(ask: RunSql, location: string): MoveChecks {
  return {
    async reach() {
      const [reach] = await ask<StoreCounters>(text.STORE_COUNTERS);
      if (reach === undefined) throw new StoreOpenError(location, MISSING_STORE_ID);
      return reach;
    },
    heldId: async () => (await ask<{ store_id: string }>(text.NONEMPTY_STORE_ID))[0]?.store_id,
    wasOpened: async () => (await ask(text.WAS_OPENED)).length > 0,
    openProcess: async () => (await ask<{ host: string; pid: number }>(text.OPEN_PROCESS))[0],
    liveLease: async () => (await ask<{ worker: string; leases: number }>(text.LIVE_LEASE))[0],
    tellers: (withinMs) => ask<HeartbeatRow>(text.RECENT_HEARTBEATS, [withinMs]),
    pauseAMoment: () => ask(text.SLEEP),
  };
}

export function tableReader(ask: RunSql): TableReader {
  return {
    counts: () => ask(text.COUNT_JOBS),
    queues: () => ask(text.ALL_QUEUES),
    sizes: (after, limit) => ask(text.SIZES, [after, limit]),
    jobs: (first, last) => ask<ExportRow>(text.EXPORT_JOBS, [first, last]),
    attempts: (first, last) => ask(text.ATTEMPTS, [first, last]),
    notes: (first, last) => ask(text.NOTES, [first, last]),
    acts: (first, last) => ask(text.ACTIONS, [first, last]),
    windows: ({ queue_id, key }, limit) => ask<WindowRow>(text.WINDOWS, [queue_id, key, limit]),
    requests: (sinceMs) => ask(text.REQUESTS, [sinceMs]),
    requestsOf: (ids) => ask<RequestRow>(text.REQUESTS_OF, [ids]),
  };
}
