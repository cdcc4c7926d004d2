export { exerciseSqlStore } from './sql-conformance.js';
