export { exerciseFlows, FLOW_TEST_TIMEOUT_MS } from './acceptance.js';
export type { FlowStorage } from './deployment.js';
export { exerciseQueueMethods } from './queue-methods.js';
export { exerciseFlowTransactions } from './transactions.js';
