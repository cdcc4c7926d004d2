import {
  type JobStore,
  type RetentionBounds,
  type RetentionOptions,
  StoreOpenError,
  type StoreRetentionOptions,
} from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { storePlace } from './store-place.js';

const KEEP: RetentionBounds = { count: STORE_LIMITS.retentionCountMax, ageMs: null, bytes: null };
const ALL_REQUEST_IDS = { count: STORE_LIMITS.requestIdCountMax, ageMs: STORE_LIMITS.retentionAgeMsMax };
/** Retention is the application's decision: a command must not delete anything that the application would keep. */
export const KEEP_ALL: RetentionOptions = { completed: KEEP, cancelled: KEEP, dead: KEEP, requestIds: ALL_REQUEST_IDS };

/** The application has decided whether the file system, or the database's durability settings, are acceptable. */
export const GUEST_OPTIONS = { retention: KEEP_ALL, saveRetention: false, acceptDataLoss: true } as const;

export interface DatabaseSettings extends StoreRetentionOptions {
  readonly migrate?: boolean;
  readonly acceptDataLoss?: boolean;
}

interface DatabaseSource {
  /** Never contains a password. */
  readonly location: string;
  open(): Promise<JobStore>;
}

/**
 * The store at a PostgreSQL or MySQL URL. Loads only the driver it needs.
 * @param settings by default, opening the store creates and changes no tables
 */
export async function databaseSource(
  url: string,
  schema: string | undefined,
  settings: DatabaseSettings = { ...GUEST_OPTIONS, migrate: false },
): Promise<DatabaseSource> {
  const options = { ...settings, ...(schema === undefined ? {} : { schema }) };
  if (storePlace(url) === 'postgres') {
    const { postgresStore } = await import('@holdfast/store-postgres');
    const source = (session: boolean) => postgresStore({ ...options, connectionString: url, session });
    return { location: source(true).location, open: () => withSessionIfPossible((session) => source(session).open()) };
  }
  const { mysqlStore } = await import('@holdfast/store-mysql');
  return mysqlStore({ ...options, connectionString: mysqlUrl(url) });
}

/**
 * Opens a database without writing to it. An ordinary store registers its process and runs maintenance.
 * @param because the explanation in `StoreReadOnlyError`
 */
export async function openDatabaseView(url: string, schema: string | undefined, because: string): Promise<JobStore> {
  const options = { ...GUEST_OPTIONS, schema };
  if (storePlace(url) === 'postgres') {
    const { openPostgresView } = await import('@holdfast/store-postgres/internal');
    return withSessionIfPossible((session) =>
      openPostgresView({ ...options, connectionString: url, session }, { because }),
    );
  }
  const { openMysqlView } = await import('@holdfast/store-mysql/internal');
  return openMysqlView({ ...options, connectionString: mysqlUrl(url) }, { because });
}

/** Behind a transaction pooler, the store advises setting an option, which the user of a command cannot do. */
async function withSessionIfPossible(open: (session: boolean) => Promise<JobStore>): Promise<JobStore> {
  try {
    return await open(true);
  } catch (error) {
    if (error instanceof StoreOpenError && error.reason === 'transactionPooler') return open(false);
    throw error;
  }
}

function mysqlUrl(url: string): string {
  return url.replace(/^mariadb:/i, 'mysql:');
}
