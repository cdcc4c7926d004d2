export { COMPUTING_TIMEOUT_MS, checkComputingKeepsLeases } from './computing-worker.js';
export { checkThreadCanRenew, exerciseThreadRenewal } from './sql-leases.js';
