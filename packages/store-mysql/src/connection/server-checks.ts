import { StoreOpenError } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import type { StoreLogger } from '@holdfast/sql-store/internal';
import { sql } from '../sql/sql-text.js';
import type { Database } from './database.js';

/** What the store needs to know about the server, since MySQL and MariaDB have diverged. */
export interface Server {
  readonly kind: 'MySQL' | 'MariaDB';
  readonly version: string;
  /** A collation that compares bytes and does not ignore trailing spaces. Its name differs between the two. */
  readonly collation: string;
  readonly hasSnapshotIsolation?: boolean;
}

/** Server variables. Those that a version does not have are absent. */
export type Settings = Readonly<Partial<Record<(typeof NAMES)[number], string>>>;

const NAMES = [
  'version',
  'innodb_flush_log_at_trx_commit',
  'log_bin',
  'sync_binlog',
  'binlog_format',
  'read_only',
  'innodb_read_only',
  'max_allowed_packet',
  'sql_mode',
  'autocommit',
  'character_set_connection',
  'innodb_doublewrite',
  'innodb_snapshot_isolation',
  'wsrep_on',
] as const;

/** MySQL: SKIP LOCKED came with 8.0.1, the collation with 8.0.17. MariaDB: SKIP LOCKED came with 10.6. */
const OLDEST = { MySQL: [8, 0, 17], MariaDB: [10, 6, 0] } as const;
const COLLATIONS = { MySQL: 'utf8mb4_0900_bin', MariaDB: 'utf8mb4_nopad_bin' } as const;
/** Enough for the largest payload with every byte escaped, plus the other rows of its statement. */
const PACKET_BYTES_MIN = 4 * STORE_LIMITS.payloadBytesMax;
/** Overrides the settings that only prevent writes. */
const IRRELEVANT_TO_VIEWS: Settings = { read_only: 'OFF', innodb_read_only: 'OFF', log_bin: 'OFF' };

/** @throws StoreOpenError if the server's version or settings would break the store's guarantees */
export async function checkServer(
  database: Database,
  acceptDataLoss: boolean,
  logger: StoreLogger,
  isView = false,
): Promise<Server> {
  const { location } = database;
  const rows = await database.runSql<{ Variable_name: string; Value: string }>(
    sql`show variables where Variable_name in (${NAMES})`,
  );
  const settings: Settings = Object.fromEntries(rows.map(({ Variable_name, Value }) => [Variable_name, Value]));
  const server = serverOf(settings.version ?? '');
  const problem = problemOf(server, isView ? { ...settings, ...IRRELEVANT_TO_VIEWS } : settings, acceptDataLoss);
  if (problem !== undefined) throw new StoreOpenError(location, problem);
  if (settings.innodb_doublewrite === 'OFF') {
    const warning = `The database ${location} has innodb_doublewrite = OFF. An operating system crash can lose committed jobs or corrupt the database.`;
    logger.warn(warning);
  }
  if (settings.wsrep_on === 'ON') {
    logger.warn(
      `The database ${location} is a node of a Galera cluster, whose nodes do not share locks. Connect all processes to ` +
        'the same node. Otherwise, jobs with the same dedupe key can be duplicated and limits can be exceeded.',
    );
  }
  return { ...server, hasSnapshotIsolation: settings.innodb_snapshot_isolation !== undefined };
}

export function serverOf(version: string): Server {
  const kind = version.includes('MariaDB') ? 'MariaDB' : 'MySQL';
  return { kind, version, collation: COLLATIONS[kind] };
}

/** Explains why the server is unsuitable, or returns `undefined`. */
export function problemOf({ kind, version }: Server, settings: Settings, acceptDataLoss: boolean): string | undefined {
  if (isOlder(version, OLDEST[kind])) {
    return `the server runs ${kind} ${version}, but the store requires MySQL 8.0.17 or MariaDB 10.6, or newer.`;
  }
  // An Aurora reader sets only `innodb_read_only`.
  const readOnly = (['read_only', 'innodb_read_only'] as const).find((name) => (settings[name] ?? 'OFF') !== 'OFF');
  if (readOnly !== undefined) {
    return `the server is read-only (${readOnly}), so it may be a replica. Connect to the primary, or to the cluster's writer endpoint.`;
  }
  if (settings.log_bin === 'ON' && settings.binlog_format === 'STATEMENT') {
    return 'binlog_format is STATEMENT, which does not allow writes under READ COMMITTED. Set it to ROW.';
  }
  if (Number(settings.max_allowed_packet) < PACKET_BYTES_MIN) {
    return `max_allowed_packet is ${settings.max_allowed_packet}, too small for the largest payload. Set it to ${PACKET_BYTES_MIN} or more.`;
  }
  if (settings.sql_mode?.split(',').includes('NO_BACKSLASH_ESCAPES')) {
    return 'the provided pool uses the sql_mode NO_BACKSLASH_ESCAPES, which breaks string escaping in mysql2. Remove that mode.';
  }
  if (settings.autocommit === 'OFF') {
    return 'the provided pool has autocommit off, so single-statement writes would not be committed. Turn it on, or pass a connectionString instead.';
  }
  if ((settings.character_set_connection ?? 'utf8mb4') !== 'utf8mb4') {
    return `the provided pool uses the character set ${settings.character_set_connection}, which would corrupt payloads. Set its charset to utf8mb4, or pass a connectionString instead.`;
  }
  return acceptDataLoss ? undefined : dataLossRisk(settings);
}

/** Describes a setting under which a crash could lose committed jobs. */
function dataLossRisk(settings: Settings): string | undefined {
  if (settings.innodb_flush_log_at_trx_commit !== '1') {
    return (
      `innodb_flush_log_at_trx_commit is ${settings.innodb_flush_log_at_trx_commit}, so a crash could lose committed jobs. ` +
      'Set it to 1. To accept the risk, set acceptDataLoss: true.'
    );
  }
  // With a binary log, crash recovery rolls back the transactions that are missing from it.
  if (settings.log_bin === 'ON' && settings.sync_binlog !== '1') {
    return (
      `sync_binlog is ${settings.sync_binlog}, so a crash could lose committed jobs. ` +
      'Set it to 1. To accept the risk, set acceptDataLoss: true.'
    );
  }
  return undefined;
}

function isOlder(version: string, oldest: readonly number[]): boolean {
  // MariaDB prefixes its version with 5.5.5 for the sake of old clients.
  const numbers =
    /(\d+)\.(\d+)\.(\d+)/
      .exec(version.replace(/^5\.5\.5-/, ''))
      ?.slice(1)
      .map(Number) ?? [];
  const different = oldest.findIndex((part, index) => numbers[index] !== part);
  return different >= 0 && (numbers[different] ?? 0) < (oldest[different] ?? 0);
}
