import { connectionFailure, type DriverErrors } from '@holdfast/sql-store';

/** Disk full, and InnoDB's "table is full". */
const DISK_FULL: readonly unknown[] = [1021, 1114];
const LOCK_TIMEOUT = 1205;
/**
 * Deadlock, lock wait timeout, a row that changed since the snapshot (MariaDB 11.6 and later), and a table that a
 * migration has changed since then (MySQL). The server rolls back after the first and the store after the others, so
 * the call can be retried.
 */
const REPEATABLE: readonly unknown[] = [1213, LOCK_TIMEOUT, 1020, 1412];
/** Access denied: to a database, to a table, or for a specific privilege. */
const DENIED: readonly unknown[] = [1044, 1142, 1227];
/** Errors that end the connection: a shutdown, a network error, KILL (1927 on MariaDB) or an idle timeout (4031). */
const ENDING: readonly unknown[] = [1053, 1152, 1158, 1159, 1160, 1161, 1317, 1927, 4031];
/** The server, the transaction or InnoDB is read-only. */
const READ_ONLY: readonly unknown[] = [1036, 1290, 1792, 1836, 1874];
/** A column or an index with this name exists. */
const DUPLICATE_NAME: readonly unknown[] = [1060, 1061];
const DUPLICATE_KEY = 1062;
const UNKNOWN_DATABASE = 1049;
const USE_TLS = "add ssl-mode=REQUIRED to the URL, or pass the server's CA as the option ssl: { ca }.";
const HINTS: Readonly<Record<number, string>> = {
  // A user with REQUIRE SSL gets the error of a wrong password, as does everyone on MariaDB 10 that requires TLS.
  1045: ` Check the user and the password. If the server or the user requires TLS, ${USE_TLS}`,
  3159: ` To use TLS, ${USE_TLS}`,
};

interface ServerError {
  readonly errno: number;
  readonly sqlState: string;
  readonly message: string;
}

function isServerError(error: unknown): error is Error & ServerError {
  return error instanceof Error && 'sqlState' in error && 'errno' in error && typeof error.errno === 'number';
}

/** Whether the user lacks a privilege. */
export function isDenied(error: unknown): boolean {
  return isServerError(error) && DENIED.includes(error.errno);
}

export function isReadOnly(error: unknown): boolean {
  return isServerError(error) && READ_ONLY.includes(error.errno);
}

export function isLockTimeout(error: unknown): boolean {
  return isServerError(error) && error.errno === LOCK_TIMEOUT;
}

export function isDuplicateName(error: unknown): boolean {
  return isServerError(error) && DUPLICATE_NAME.includes(error.errno);
}

export function isDuplicateKey(error: unknown): boolean {
  return isServerError(error) && error.errno === DUPLICATE_KEY;
}

export function isUnknownDatabase(error: unknown): boolean {
  return isServerError(error) && error.errno === UNKNOWN_DATABASE;
}

export function isTlsUnsupported(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'HANDSHAKE_NO_SSL_SUPPORT';
}

export const mysqlErrors: DriverErrors = {
  isRepeatable: (error) => isServerError(error) && REPEATABLE.includes(error.errno),
  isRefusal: (error) =>
    isServerError(error) && !ENDING.includes(error.errno) && !('fatal' in error && error.fatal === true),
  isDiskFull: (error) => isServerError(error) && DISK_FULL.includes(error.errno),
  detailOf(error, location) {
    if (!isServerError(error)) return connectionFailure(error, location);
    const { errno, message } = error;
    return `The database ${location} returned error ${errno}: ${message.replace(/\.$/, '')}.${HINTS[errno] ?? ''}`;
  },
};
