export { exerciseSteps } from './acceptance.js';
export { killInTransaction } from './killed-workers.js';
export { exerciseStepTransactions } from './transactions.js';
