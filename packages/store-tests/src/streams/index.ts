export { killWhileStreaming } from '../steps/killed-workers.js';
export { exerciseStreams } from './acceptance.js';
export { streamOnExhaustedPool } from './shared-pool.js';
