export { RANDOM_RUN_TIMEOUT_MS, randomSeeds, runAllFeatures, runStreams } from './run.js';
export { sqlStorage } from './storage.js';
