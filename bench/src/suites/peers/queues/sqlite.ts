import { openSqlite } from '../../../load/peers/sqlite.js';
import { findDriver } from '../../../load/peers/sqlite-driver.js';
import type { Entrant } from '../entrant.js';
import { directoryBytes } from './disk-bytes.js';

const DURABLE = {
  setting: 'WAL, synchronous = FULL',
  why: 'a transaction is on stable storage when it returns; WAL needs one fsync for that',
  source: 'https://sqlite.org/pragma.html#pragma_synchronous',
};
const PREPARED = {
  setting: 'prepared statements; each claim fills all free worker slots',
  why: 'what a good queue written by hand would do',
  source: 'bench/src/load/peers/sqlite.ts',
};

export const sqlitePlain: Entrant = {
  name: 'sqlite-plain',
  title: 'SQLite, one transaction per call',
  sqlite: true,
  afterPowerCut: 'every job',
  settings: [DURABLE, PREPARED],
  drainJobs: 20_000,
  open: ({ directory }) => open(directory, 'each call'),
};

export const sqliteGrouped: Entrant = {
  name: 'sqlite-grouped',
  title: 'SQLite, one transaction per tick',
  sqlite: true,
  afterPowerCut: 'every job',
  settings: [
    DURABLE,
    PREPARED,
    {
      setting: 'all calls in one event loop tick share a transaction',
      why: 'a thousand enqueues share one fsync, as they do in Holdfast',
      source: 'https://sqlite.org/faq.html#q19',
    },
  ],
  drainJobs: 100_000,
  open: ({ directory }) => open(directory, 'each turn'),
};

async function open(directory: string, commit: 'each call' | 'each turn') {
  const peer = await openSqlite(directory, commit);
  return { ...peer, version: findDriver()!.name, diskBytes: async () => directoryBytes(directory) };
}
