import process from 'node:process';
import { logStore, type StoreSource } from '@holdfast/nestjs';
import { postgresStore } from '@holdfast/store-postgres';
import pg from 'pg';
import { temporaryDirectory } from '../demo/temporary-directory.js';

export type StoreKind = 'log' | 'postgres';

export interface TemporaryStore {
  readonly source: StoreSource;
  /** The options with which another process opens the same store. */
  readonly location: { readonly directory: string } | { readonly connectionString: string; readonly schema: string };
  /** Deletes the data. Close the store first. */
  remove(): Promise<void>;
}

const URL_NAME = 'HOLDFAST_TEST_POSTGRES_URL';
const LOCAL = 'postgres://postgres@127.0.0.1:5432/test';
const CONNECT_TIMEOUT_MS = 2000;

/** The skip reason when PostgreSQL is unavailable. */
export const NO_POSTGRES = `PostgreSQL is not reachable at ${LOCAL}, and ${URL_NAME} is not set`;

let stores = 0;

/** Creates a new, empty store. */
export async function temporaryStore(kind: StoreKind): Promise<TemporaryStore> {
  if (kind === 'postgres') return postgresSchema();
  const directory = await temporaryDirectory();
  const location = { directory: directory.path };
  return { source: logStore(location), location, remove: () => directory.remove() };
}

function postgresSchema(): TemporaryStore {
  const connectionString = process.env[URL_NAME] ?? LOCAL;
  const schema = `hf_browser_${process.pid}_${Date.now().toString(36)}_${stores++}`;
  return {
    source: postgresStore({ connectionString, schema, connectionsMax: 4 }),
    location: { connectionString, schema },
    remove: () => withClient(connectionString, (client) => client.query(`drop schema if exists ${schema} cascade`)),
  };
}

/** @throws Error if HOLDFAST_TEST_POSTGRES_URL is set but that server is unreachable */
export async function isPostgresAvailable(): Promise<boolean> {
  const connectionString = process.env[URL_NAME];
  try {
    await withClient(connectionString ?? LOCAL, (client) => client.query('select 1'));
    return true;
  } catch (error) {
    if (connectionString === undefined) return false;
    throw new Error(`The server at ${URL_NAME} is not reachable.`, { cause: error });
  }
}

async function withClient(connectionString: string, work: (client: pg.Client) => Promise<unknown>): Promise<void> {
  const client = new pg.Client({ connectionString, connectionTimeoutMillis: CONNECT_TIMEOUT_MS });
  try {
    await client.connect();
    await work(client);
  } finally {
    await client.end().catch(() => {});
  }
}
