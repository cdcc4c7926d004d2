/** A worker with a free slot polls at least this often. */
export const QUIET_MS = 30_000;
/** A worker that has not been seen for this long is not renewing its leases either. */
export const SILENT_MS = 90_000;
