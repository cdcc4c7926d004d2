import { setTimeout as pause } from 'node:timers/promises';
import mysql from 'mysql2/promise';
import type { Order } from '../../load/order.js';
import type { Entrant } from '../entrant.js';
import { packageVersion } from './package-version.js';

const TABLE = `create table job (
  id bigint auto_increment primary key, due_ms bigint not null, payload mediumtext not null, index due (due_ms)
)`;
const CLAIM =
  'select id, payload from job force index (due) where due_ms <= ? order by due_ms limit ? for update skip locked';
const LEASE_MS = 30_000;
const POLL_MS = 10;

/** The least that a queue on MySQL can do: it inserts a row, leases it and deletes it. */
export const bareMysql: Entrant = {
  name: 'bare-mysql',
  title: 'A bare table',
  server: { kind: 'mysql' },
  afterPowerCut: 'every job',
  drainJobs: 20_000,
  async open({ server }) {
    const connection = await mysql.createConnection({ uri: server!.url! });
    await connection.query(`create database ${server!.schema}`);
    await connection.query(`use ${server!.schema}`);
    await connection.query(TABLE);
    return {
      version: packageVersion('mysql2'),
      enqueue: (order) => insertJobs(connection, [order]),
      enqueueMany: (orders) => insertJobs(connection, orders),
      work(concurrency, handler) {
        let isClosed = false;
        const running = (async () => {
          while (!isClosed) await runBatch(connection, concurrency, handler);
        })();
        return {
          close() {
            isClosed = true;
            return running;
          },
        };
      },
      async counts() {
        const [rows] = await connection.query<mysql.RowDataPacket[]>('select count(*) as jobs from job');
        return { unfinished: rows[0]!.jobs, failed: 0 };
      },
      close: () => connection.end(),
    };
  },
};

export function insertJobs(connection: mysql.Connection, orders: readonly Order[]): Promise<unknown> {
  const rows = orders.map((order) => [Date.now(), JSON.stringify(order)]);
  return connection.query('insert into job (due_ms, payload) values ?', [rows]);
}

async function runBatch(
  connection: mysql.Connection,
  size: number,
  handler: (order: Order) => Promise<void>,
): Promise<void> {
  await connection.query('begin');
  const [rows] = await connection.query<mysql.RowDataPacket[]>(CLAIM, [Date.now(), size]);
  const ids = rows.map(({ id }) => id);
  if (ids.length > 0) await connection.query('update job set due_ms = ? where id in (?)', [Date.now() + LEASE_MS, ids]);
  await connection.query('commit');
  if (ids.length === 0) return pause(POLL_MS);
  await Promise.all(rows.map(({ payload }) => handler(JSON.parse(payload))));
  await connection.query('delete from job where id in (?)', [ids]);
}
