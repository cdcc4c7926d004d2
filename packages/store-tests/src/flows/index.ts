export { exerciseFlows, FLOW_TEST_TIMEOUT_MS } from './acceptance.js';
export type { FlowStorage } from './deployment.js';
export { exerciseFlowTransactions } from './transactions.js';
