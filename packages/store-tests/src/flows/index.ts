export { exerciseFlows, FLOW_TEST_TIMEOUT_MS } from './acceptance.js';
export type { FlowStorage } from './deployment.js';
export { exerciseErasure } from './erasure.js';
export { exerciseQueueMethods } from './queue-methods.js';
export { exerciseFlowTransactions } from './transactions.js';
