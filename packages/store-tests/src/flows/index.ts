export { exerciseFlows, FLOW_TEST_TIMEOUT_MS } from './acceptance.js';
export type { FlowStorage } from './deployment.js';
export { KEEPS_ALL, killFlowWorkers } from './killed-workers.js';
export { exerciseFlowTransactions } from './transactions.js';
