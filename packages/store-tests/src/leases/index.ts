export { COMPUTING_TIMEOUT_MS, checkComputingKeepsLeases } from './computing-worker.js';
export { exerciseThreadRenewal } from './sql-leases.js';
