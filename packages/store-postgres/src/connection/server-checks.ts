import { StoreOpenError } from '@holdfast/contract';
import type { StoreLogger } from '@holdfast/sql-store/internal';
import type { Queries } from './database.js';

const VERSION_MIN = 130_000;

interface Settings {
  /** The query's parameter. The driver's `binary` option affects only queries that have one. */
  readonly echoed_value: unknown;
  readonly version: number;
  readonly server_version: string;
  readonly server_encoding: string;
  readonly synchronous_commit: string;
  readonly default_transaction_isolation: string;
  readonly array_nulls: string;
  readonly fsync: string;
  readonly full_page_writes: string;
  readonly is_read_only: boolean;
}

const SETTINGS = `
select current_setting('server_version_num')::int4 as version, current_setting('server_version') as server_version,
  current_setting('server_encoding') as server_encoding, current_setting('synchronous_commit') as synchronous_commit,
  current_setting('default_transaction_isolation') as default_transaction_isolation, current_setting('array_nulls') as array_nulls,
  current_setting('fsync') as fsync, current_setting('full_page_writes') as full_page_writes,
  current_setting('transaction_read_only') = 'on' as is_read_only, $1::int4 as echoed_value`;

/** @throws StoreOpenError if the server's version or settings would break the store's guarantees */
export async function checkServer(
  queries: Queries,
  location: string,
  acceptDataLoss: boolean,
  logger: StoreLogger,
  isView = false,
): Promise<void> {
  const [settings] = await queries.run<Settings>({ text: SETTINGS }, [1]);
  if (settings === undefined) return;
  const problem = problemOf(isView ? { ...settings, is_read_only: false } : settings, acceptDataLoss);
  if (problem !== undefined) throw new StoreOpenError(location, problem);
  for (const name of ['fsync', 'full_page_writes'] as const) {
    if (settings[name] !== 'off') continue;
    const warning = `The database ${location} has ${name} = off. An operating system crash can lose committed jobs or corrupt the database.`;
    logger.warn(warning);
  }
}

function problemOf(settings: Settings, acceptDataLoss: boolean): string | undefined {
  if (settings.echoed_value !== 1) {
    return 'the pg driver changes the results of queries. Turn off its binary option, and anything that renames columns.';
  }
  if (settings.version < VERSION_MIN) {
    return `the server runs PostgreSQL ${settings.server_version}, but the store requires version 13 or newer.`;
  }
  if (settings.is_read_only) return 'the server is read-only, so it may be a standby. Connect to the primary.';
  if (settings.server_encoding !== 'UTF8') {
    return `the database encoding is ${settings.server_encoding}, which cannot store all names and payloads. Use a database with UTF8 encoding.`;
  }
  if (settings.default_transaction_isolation !== 'read committed') {
    return (
      `default_transaction_isolation is ${settings.default_transaction_isolation}, so concurrent calls would fail. ` +
      "Change it for the store's role: ALTER ROLE … SET default_transaction_isolation = 'read committed'."
    );
  }
  if (settings.array_nulls === 'off') {
    return (
      'array_nulls is off, so missing values would be stored as the string NULL. ' +
      "Change it for the store's role: ALTER ROLE … SET array_nulls = on."
    );
  }
  if (settings.synchronous_commit === 'off' && !acceptDataLoss) {
    return (
      "synchronous_commit is off, so a crash could lose committed jobs. Change it for the store's role: " +
      'ALTER ROLE … SET synchronous_commit = on. To accept the risk, set acceptDataLoss: true.'
    );
  }
  return undefined;
}
