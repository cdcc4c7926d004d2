/** For `holdfast move` (docs/operations/moving-stores.md), and for nothing else: it changes with the tables. */
export { movableMysqlStore } from './moving/movable-store.js';
