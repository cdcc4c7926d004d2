export { exerciseSchedules } from './acceptance.js';
export { cutAtEachStep, type TimedDatabase } from './interrupted-ticks.js';
