import { connectionFailure, type DriverErrors } from '@holdfast/sql-store';

const DISK_FULL = '53100';
const READ_ONLY = '25006';
const LOCK_TIMEOUT = '55P03';
const DENIED = '42501';
/** Permission denied, no such function, feature not supported, and what Aurora reports for WAL functions. */
const UNSUPPORTED: readonly unknown[] = [DENIED, '42883', '0A000', '55000'];
/** Deadlock and serialization failure: the database rolled back, and the call can be retried. */
const REPEATABLE: readonly unknown[] = ['40P01', '40001'];
/** How a plain connection is rejected: by PostgreSQL since and before version 14, and by poolers and proxies. */
const NEEDS_TLS = /, (no encryption|SSL off)$|^SSL\b.* required/;
/** Heroku manages the URL, so its users cannot add a parameter. */
const TLS_HINT =
  ' If the server accepts only TLS, add sslmode=require to the URL. On Heroku, set the environment variable ' +
  'PGSSLMODE=no-verify instead, which encrypts without verifying the server.';

/** A function, a relation or a column already exists. Only migrations create them. */
const DUPLICATE_OBJECT: readonly unknown[] = ['42723', '42P07', '42701'];
const LEFTOVER_HINT =
  ' It may be left over from restoring an older dump, because pg_restore --clean drops only what the dump contains. ' +
  "Drop that object and migrate again, or drop the store's schema and repeat the restore.";

interface ServerError {
  readonly code: string;
  readonly severity: string;
  readonly message: string;
}

function isServerError(error: unknown): error is ServerError {
  return error instanceof Error && 'severity' in error && 'code' in error && typeof error.code === 'string';
}

/** Whether the role lacks a privilege. */
export function isDenied(error: unknown): boolean {
  return isServerError(error) && error.code === DENIED;
}

/** Whether the server would reject the same statement again. */
export function isUnsupported(error: unknown): boolean {
  return isServerError(error) && UNSUPPORTED.includes(error.code);
}

export function isLockTimeout(error: unknown): boolean {
  return isServerError(error) && error.code === LOCK_TIMEOUT;
}

export function isReadOnly(error: unknown): boolean {
  return isServerError(error) && error.code === READ_ONLY;
}

export const postgresErrors: DriverErrors = {
  isRepeatable: (error) => isServerError(error) && REPEATABLE.includes(error.code),
  // A pooler can report a lost server connection as an error of class 08, after which the outcome is unknown.
  isRefusal: (error) => isServerError(error) && error.severity === 'ERROR' && !error.code.startsWith('08'),
  isDiskFull: (error) => isServerError(error) && error.code === DISK_FULL,
  detailOf(error, location) {
    if (!isServerError(error)) return connectionFailure(error, location);
    return `The database ${location} returned error ${error.code}: ${error.message}.${hintOn(error)}`;
  },
};

function hintOn({ code, message }: ServerError): string {
  if (DUPLICATE_OBJECT.includes(code)) return LEFTOVER_HINT;
  return NEEDS_TLS.test(message) ? TLS_HINT : '';
}
