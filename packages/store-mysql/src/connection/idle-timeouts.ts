import { idleTimeoutMs } from '@holdfast/sql-store/internal';

/** How long the server waits for a statement, for the rest of one, and for the client to read a result. */
const TIMEOUTS = ['wait_timeout', 'net_read_timeout', 'net_write_timeout'];

/** For the store's own connections. Only MariaDB has a timeout for idle transactions, and runs the commented text. */
export function sessionTimeouts(callTimeoutMs: number): string {
  const idleS = seconds(idleTimeoutMs(callTimeoutMs));
  const onMariaDb = `idle_transaction_timeout = ${idleS}, net_read_timeout = ${idleS}, net_write_timeout = ${idleS}`;
  return `set session wait_timeout = ${Math.max(idleS, seconds(callTimeoutMs))} /*M! , ${onMariaDb} */`;
}

/** For one transaction. `RESTORE_TIMEOUTS` must follow, or the server would close the connection in the pool. */
export function lowerTimeouts(idleMs: number): string {
  const lowered = (name: string) => `cast(least(@@session.${name}, ${seconds(idleMs)}) as unsigned)`;
  return `set ${eachTimeout((name) => `@holdfast_${name} = @@session.${name}, session ${name} = ${lowered(name)}`)}`;
}

export const RESTORE_TIMEOUTS = `set ${eachTimeout((name) => `session ${name} = @holdfast_${name}`)}`;

/** For one transaction. `RESTORE_LOCK_WAIT` must follow. */
export function lowerLockWait(ms: number): string {
  return `set @holdfast_row_wait = @@innodb_lock_wait_timeout, session innodb_lock_wait_timeout = ${seconds(ms)}`;
}

/** Changes nothing if the transaction failed before it had lowered the timeout. */
export const RESTORE_LOCK_WAIT = `set session innodb_lock_wait_timeout =
  cast(coalesce(@holdfast_row_wait, @@innodb_lock_wait_timeout) as unsigned), @holdfast_row_wait = null`;

function eachTimeout(assignment: (name: string) => string): string {
  return TIMEOUTS.map(assignment).join(', ');
}

function seconds(ms: number): number {
  return Math.ceil(ms / 1000);
}
