export { KILLED_WORKERS_TIMEOUT_MS, killLimitedWorkers } from './killed-workers.js';
